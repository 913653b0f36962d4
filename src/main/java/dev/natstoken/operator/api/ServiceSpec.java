package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Service for clients. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value =
        "(has(self.type) && self.type == 'LoadBalancer') || !(has(self.loadBalancerClass) ||"
            + " has(self.loadBalancerSourceRanges))",
    message =
        "service.loadBalancerClass and service.loadBalancerSourceRanges require"
            + " service.type LoadBalancer")
@ValidationRule(
    value =
        "(has(self.type) && self.type != 'ClusterIP') || !(has(self.nodePort) ||"
            + " has(self.externalTrafficPolicy))",
    message =
        "service.nodePort and service.externalTrafficPolicy require service.type"
            + " NodePort or LoadBalancer")
@ValidationRule(
    value =
        "(has(self.type) && self.type != 'ClusterIP') || !(has(self.websocketNodePort) ||"
            + " has(self.mqttNodePort) || has(self.leafNodesNodePort))",
    message =
        "service.websocketNodePort, service.mqttNodePort and service.leafNodesNodePort"
            + " require service.type NodePort or LoadBalancer")
@ValidationRule(
    value =
        ServiceSpec.NODE_PORTS + ".all(p, " + ServiceSpec.NODE_PORTS + ".exists_one(q, p == q))",
    message =
        "service.nodePort, service.websocketNodePort, service.mqttNodePort and"
            + " service.leafNodesNodePort must differ from each other")
@ValidationRule(
    value =
        "!(has(self.type) && self.type == 'LoadBalancer' && has(oldSelf.type) && oldSelf.type =="
            + " 'LoadBalancer') || (has(self.loadBalancerClass) ? self.loadBalancerClass : '') =="
            + " (has(oldSelf.loadBalancerClass) ? oldSelf.loadBalancerClass : '')",
    message =
        "service.loadBalancerClass cannot change while service.type is LoadBalancer: set the type to"
            + " ClusterIP first")
@ValidationRule(
    value = "!has(self.externalPort) || has(self.externalHost)",
    message = "service.externalPort requires service.externalHost")
public record ServiceSpec(
    @JsonPropertyDescription(
            "Service type. NodePort and LoadBalancer expose the servers outside the"
                + " Kubernetes cluster. Default: ClusterIP.")
        Type type,
    @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional labels for the Service. The operator's labels cannot be"
                + " overridden.")
        Map<String, @Size(max = 63) @Pattern(UserMetadata.LABEL_VALUE) String> labels,
    @ValidationRule(value = UserMetadata.TEXT_RULE, message = UserMetadata.TEXT_MESSAGE)
        @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional annotations for the Service, such as cloud load balancer"
                + " settings, with at most 16384 characters in total.")
        Map<String, @Size(max = 4096) String> annotations,
    @Size(max = 253)
        @Pattern(
            "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$")
        @JsonPropertyDescription(
            "Load balancer implementation. Requires type LoadBalancer, and cannot change"
                + " while the Service has that type. Default: the cluster's default"
                + " implementation.")
        String loadBalancerClass,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Up to 64 CIDR ranges from which the load balancer accepts clients, such as"
                + " 203.0.113.0/24. Requires type LoadBalancer. Default: all sources.")
        List<@Size(max = 49) @Pattern("^[0-9a-fA-F.:]{2,45}/[0-9]{1,3}$") String>
            loadBalancerSourceRanges,
    @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
            "Node port for NATS clients, within the cluster's node port range (usually"
                + " 30000 to 32767). Requires type NodePort or LoadBalancer. Default: assigned by"
                + " Kubernetes.")
        Integer nodePort,
    @JsonPropertyDescription(
            "Whether external traffic is routed to any server (Cluster) or only to servers"
                + " on the receiving node (Local). Local preserves the client IP address. Requires"
                + " type NodePort or LoadBalancer. Default: Cluster.")
        TrafficPolicy externalTrafficPolicy,
    @Size(min = 1, max = 253)
        @Pattern("^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$")
        @JsonPropertyDescription(
            "DNS name or IPv4 address at which external clients reach the Service. It is"
                + " appended to the url and servers keys of the token Secret. The operator does"
                + " not create a DNS record. Default: none.")
        String externalHost,
    @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
            "Port published with externalHost. Default: nodePort if it is set and type is"
                + " NodePort, otherwise 4222.")
        Integer externalPort,
    @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
            "Node port for WebSocket clients. Requires websocket.enabled and type NodePort"
                + " or LoadBalancer. Default: assigned by Kubernetes.")
        Integer websocketNodePort,
    @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
            "Node port for MQTT clients. Requires mqtt.enabled and type NodePort or"
                + " LoadBalancer. Default: assigned by Kubernetes.")
        Integer mqttNodePort,
    @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
            "Node port for leaf nodes. Requires leafNodes.enabled and type NodePort or"
                + " LoadBalancer. Default: assigned by Kubernetes.")
        Integer leafNodesNodePort,
    @JsonPropertyDescription(
            "Whether the Service uses one IP family (SingleStack), both IPv4 and IPv6 if"
                + " available (PreferDualStack), or always both (RequireDualStack). Default:"
                + " SingleStack.")
        IpFamilyPolicy ipFamilyPolicy) {

  /** In CEL: the ports of which no two may be alike, an absent one as a number that none can be. */
  static final String NODE_PORTS =
      "[has(self.nodePort) ? self.nodePort : -1,"
          + " has(self.websocketNodePort) ? self.websocketNodePort : -2,"
          + " has(self.mqttNodePort) ? self.mqttNodePort : -3,"
          + " has(self.leafNodesNodePort) ? self.leafNodesNodePort : -4]";

  static final ServiceSpec EMPTY =
      new ServiceSpec(null, null, null, null, null, null, null, null, null, null, null, null, null);

  private static final int CLIENT_PORT = 4222;

  /** How the Service is reached. */
  public enum Type {
    ClusterIP,
    NodePort,
    LoadBalancer
  }

  /** Of which families the addresses are. */
  public enum IpFamilyPolicy {
    SingleStack,
    PreferDualStack,
    RequireDualStack
  }

  /** Where traffic from outside may go. */
  public enum TrafficPolicy {
    Cluster,
    Local
  }

  public Type typeOrDefault() {
    return type == null ? Type.ClusterIP : type;
  }

  /** Spelled out: a Service would not give up its second address for want of a word. */
  public IpFamilyPolicy ipFamilyPolicyOrDefault() {
    return ipFamilyPolicy == null ? IpFamilyPolicy.SingleStack : ipFamilyPolicy;
  }

  public Map<String, String> labelsOrEmpty() {
    return labels == null ? Map.of() : labels;
  }

  public Map<String, String> annotationsOrEmpty() {
    return annotations == null ? Map.of() : annotations;
  }

  public List<String> loadBalancerSourceRangesOrEmpty() {
    return loadBalancerSourceRanges == null ? List.of() : loadBalancerSourceRanges;
  }

  /** Cluster is what the API server fills in; null where the type knows no such policy. */
  public TrafficPolicy externalTrafficPolicyOrNull() {
    if (typeOrDefault() == Type.ClusterIP) {
      return null;
    }
    return externalTrafficPolicy == null ? TrafficPolicy.Cluster : externalTrafficPolicy;
  }

  /** Host and port for clients outside of the Kubernetes cluster. */
  public Optional<String> externalAddress() {
    return Optional.ofNullable(externalHost).map(host -> host + ":" + externalPortOrDefault());
  }

  private int externalPortOrDefault() {
    if (externalPort != null) {
      return externalPort;
    }
    return typeOrDefault() == Type.NodePort && nodePort != null ? nodePort : CLIENT_PORT;
  }
}
