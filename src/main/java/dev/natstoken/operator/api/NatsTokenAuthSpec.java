package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.Map;
import java.util.Optional;

/**
 * What the user wants. Every field is optional; the defaults live in the {@code …OrDefault} methods
 * and not in the schema, so that a GitOps tool never sees a field that it did not write.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record NatsTokenAuthSpec(
    @SpecReplicas
        @Min(1)
        @Max(64)
        @JsonPropertyDescription(
            "Number of NATS servers, from 1 to 64. Two or more form a full-mesh NATS"
                + " cluster. With jetstream, the number cannot be decreased, or increased from 1."
                + " Default: 1.")
        Integer replicas,
    @Size(max = 24)
        @Pattern("^2\\.[0-9]{1,3}\\.[0-9]{1,3}(-(alpine[0-9.]{0,6}|scratch))?$")
        @ValidationRule(
            value =
                "!self.matches('^2\\\\.[0-9]{1,3}\\\\.[0-9]{1,3}(-.*)?$') ||"
                    + " int(self.split('-')[0].split('.')[1]) > 11 ||"
                    + " (int(self.split('-')[0].split('.')[1]) == 11 &&"
                    + " int(self.split('-')[0].split('.')[2]) >= 2)",
            message =
                "version must be 2.11.2 or newer: older servers expose the token on their"
                    + " monitoring endpoints and do not report which configuration they run")
        @JsonPropertyDescription(
            "Version of nats-server, used as the image tag. Must be 2.11.2 or newer."
                + " Default: 2.15.2.")
        String version,
    @Nullable @JsonPropertyDescription("Container image settings for the servers.") ImageSpec image,
    @Nullable
        @JsonPropertyDescription(
            "Source of the authentication token, and settings for the Secret that publishes"
                + " it to clients.")
        TokenSpec token,
    @Nullable
        @ValidationRule(
            value =
                "!has(self.interval) || !has(self.overlap) ||"
                    + " [self.interval, self.overlap].exists(d, size(d) < 2 || !d.matches('"
                    + DurationText.COMPOUND
                    + "')) ||"
                    + " duration(self.overlap) <= duration(self.interval)",
            message =
                "rotation.overlap must not be longer than rotation.interval: the next rotation"
                    + " would be due before the current one ends. Decrease overlap or increase"
                    + " interval")
        @ValidationRule(
            value = "!has(self.window) || has(self.interval)",
            message =
                "rotation.window requires rotation.interval: it applies only to scheduled"
                    + " rotations. Set an interval or remove the window")
        @JsonPropertyDescription("Schedule and overlap period of token rotations.")
        RotationSpec rotation,
    @Size(max = 3)
        @Pattern("^[1-9][0-9]?s$")
        @ValidationRule(
            value = "!self.matches('^[0-9]+s$') || int(self.replace('s', '')) <= 60",
            message = "authTimeout must be between 1s and 60s")
        @JsonPropertyDescription(
            "Time that a client has to authenticate after connecting, in whole seconds from"
                + " 1s to 60s. Default: 5s.")
        String authTimeout,
    @Nullable @JsonPropertyDescription("Connection, message and shutdown limits of each server.")
        LimitsSpec limits,
    @Nullable @JsonPropertyDescription("Server logging settings.") LoggingSpec logging,
    @Nullable
        @JsonPropertyDescription("Scheduling, resources, identity and metadata of the server pods.")
        ServerPodSpec pod,
    @Nullable @JsonPropertyDescription("Settings for the client Service.") ServiceSpec service,
    @Nullable
        @JsonPropertyDescription(
            "Restricts network access to the servers. Requires a network plugin that"
                + " enforces NetworkPolicies.")
        NetworkPolicySpec networkPolicy,
    @Nullable @JsonPropertyDescription("WebSocket listener settings. Default: disabled.")
        WebsocketSpec websocket,
    @Nullable @JsonPropertyDescription("MQTT listener settings. Default: disabled.") MqttSpec mqtt,
    @Nullable @JsonPropertyDescription("Leaf node listener settings. Default: disabled.")
        LeafNodesSpec leafNodes,
    @Nullable
        @JsonPropertyDescription(
            "Enables JetStream persistence. Requires memoryStore, fileStore or both. Cannot"
                + " be added or removed after creation, and restricts changes to replicas."
                + " Default: disabled.")
        JetStreamSpec jetstream,
    @Nullable
        @JsonPropertyDescription(
            "TLS settings for client connections and cluster routes. Default: no TLS.")
        TlsSpec tls,
    @Nullable @JsonPropertyDescription("Prometheus metrics for the servers. Default: disabled.")
        MonitoringSpec monitoring,
    @Nullable
        @JsonPropertyDescription(
            "Enables attach mode, which manages the token of an existing NATS StatefulSet,"
                + " such as one from the official Helm chart. The operator creates the token"
                + " Secret and the ConfigMap NAME-nats-auth, whose authorization block your"
                + " nats.conf must include. It restarts the servers by annotating the pod"
                + " template. Rotations have no overlap. Can be combined only with token,"
                + " rotation.interval, rotation.window, authTimeout, commonLabels, clusterDomain,"
                + " requireProof, paused and allowedNamespaces. Cannot be added or removed after"
                + " creation.")
        ServerRef serverRef,
    @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional labels for all objects created for this resource, except"
                + " PersistentVolumeClaims. Labels in pod.labels and service.labels take"
                + " precedence. The operator's labels cannot be overridden. A change triggers a"
                + " rolling update.")
        Map<String, @Size(max = 63) @Pattern(UserMetadata.LABEL_VALUE) String> commonLabels,
    @JsonPropertyDescription(
            "Keeps Ready false while the operator cannot verify token authentication"
                + " (Verified is Unknown). If false, pod readiness is sufficient in that case."
                + " Default: false.")
        Boolean requireProof,
    @JsonPropertyDescription(
            "Pauses reconciliation of this resource, including rotation, revocation and"
                + " drift correction. The servers keep running. Default: false.")
        Boolean paused,
    @Nullable
        @JsonPropertyDescription(
            "Namespaces that can obtain the token with a NatsTokenAccess. The"
                + " NetworkPolicy also allows them to connect if networkPolicy.clients is set."
                + " Removing a namespace deletes its copy of the Secret, but the token stays valid"
                + " until it is rotated or revoked. Default: none.")
        AllowedNamespaces allowedNamespaces,
    @Size(max = 64)
        @Pattern("^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$")
        @JsonPropertyDescription(
            "DNS domain of the Kubernetes cluster, usually cluster.local. If set, clients"
                + " receive fully qualified server names, which some resolvers require, such as"
                + " Alpine's. The TLS certificate must then include these names. A change triggers"
                + " a rolling update. Default: names end in .svc.")
        String clusterDomain) {

  /** Newest nats-server that the end-to-end tests ran with. */
  public static final String DEFAULT_VERSION = "2.15.2";

  static final NatsTokenAuthSpec EMPTY =
      new NatsTokenAuthSpec(
          null, null, null, null, null, null, null, null, null, null, null, null, null, null, null,
          null, null, null, null, null, null, null, null);

  public int replicasOrDefault() {
    return replicas == null ? 1 : replicas;
  }

  public String versionOrDefault() {
    return version == null ? DEFAULT_VERSION : version;
  }

  public ImageSpec imageOrDefault() {
    return image == null ? ImageSpec.EMPTY : image;
  }

  public TokenSpec tokenOrDefault() {
    return token == null ? TokenSpec.EMPTY : token;
  }

  public RotationSpec rotationOrDefault() {
    return rotation == null ? RotationSpec.EMPTY : rotation;
  }

  /** Seconds; nats-server's own default of 2 s is short for a crowd that reconnects at once. */
  public int authTimeoutSeconds() {
    return authTimeout == null
        ? 5
        : Integer.parseInt(authTimeout.substring(0, authTimeout.length() - 1));
  }

  public LimitsSpec limitsOrDefault() {
    return limits == null ? LimitsSpec.EMPTY : limits;
  }

  public LoggingSpec loggingOrDefault() {
    return logging == null ? LoggingSpec.EMPTY : logging;
  }

  public ServerPodSpec podOrDefault() {
    return pod == null ? ServerPodSpec.EMPTY : pod;
  }

  public ServiceSpec serviceOrDefault() {
    return service == null ? ServiceSpec.EMPTY : service;
  }

  public NetworkPolicySpec networkPolicyOrDefault() {
    return networkPolicy == null ? NetworkPolicySpec.EMPTY : networkPolicy;
  }

  public boolean websocketEnabled() {
    return websocket != null && Boolean.TRUE.equals(websocket.enabled());
  }

  /** Empty unless it is to listen. */
  public Optional<MqttSpec> mqttIfEnabled() {
    return Optional.ofNullable(mqtt).filter(m -> Boolean.TRUE.equals(m.enabled()));
  }

  public boolean leafNodesEnabled() {
    return leafNodes != null && Boolean.TRUE.equals(leafNodes.enabled());
  }

  public Optional<TlsSpec> tlsIfAny() {
    return Optional.ofNullable(tls);
  }

  /** Empty unless it is to run. */
  public Optional<MonitoringSpec.Exporter> exporter() {
    return Optional.ofNullable(monitoring)
        .map(MonitoringSpec::exporter)
        .filter(e -> Boolean.TRUE.equals(e.enabled()));
  }

  /** Empty unless there is to be one. */
  public Optional<PodMonitorSpec> podMonitor() {
    return Optional.ofNullable(monitoring)
        .map(MonitoringSpec::podMonitor)
        .filter(m -> Boolean.TRUE.equals(m.enabled()));
  }

  /** Empty if the servers are ours. */
  public Optional<String> attachedStatefulSet() {
    return Optional.ofNullable(serverRef).map(ServerRef::name);
  }

  /** Whether it is a single server with JetStream, which no other may join. */
  public boolean storesAlone() {
    return jetstreamIfAny().isPresent() && replicasOrDefault() == 1;
  }

  public Optional<JetStreamSpec> jetstreamIfAny() {
    return Optional.ofNullable(jetstream);
  }

  public Map<String, String> commonLabelsOrEmpty() {
    return commonLabels == null ? Map.of() : commonLabels;
  }

  /** Empty where names are left to the search lists of clients. */
  public String clusterDomainOrEmpty() {
    return clusterDomain == null ? "" : clusterDomain;
  }

  /** The Secret whose ca.crt vouches for servers that somebody else runs, if one is named. */
  public Optional<String> attachedAuthority() {
    return Optional.ofNullable(serverRef).map(ServerRef::caSecretName);
  }

  public AllowedNamespaces allowedNamespacesOrNone() {
    return allowedNamespaces == null ? AllowedNamespaces.NONE : allowedNamespaces;
  }

  public boolean requireProofOrDefault() {
    return Boolean.TRUE.equals(requireProof);
  }

  public boolean pausedOrDefault() {
    return Boolean.TRUE.equals(paused);
  }
}
