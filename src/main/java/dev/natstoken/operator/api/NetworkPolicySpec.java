package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;

/**
 * Who may open connections to the servers, as far as the network of the Kubernetes cluster enforces
 * it.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record NetworkPolicySpec(
    @JsonPropertyDescription(
            "Creates a NetworkPolicy for the servers. It opens the client ports to"
                + " networkPolicy.clients, the route port to the other servers, and the monitoring"
                + " port to networkPolicy.scrapers. It also allows the operator's connections."
                + " Default: true.")
        Boolean enabled,
    @Size(min = 1, max = 16)
        @ValidationRule(value = PEERS_RULE, message = PEERS_MESSAGE)
        @JsonPropertyDescription(
            "From 1 to 16 NetworkPolicy peers that can connect as clients. Each peer has"
                + " either an ipBlock, or one or both of podSelector and namespaceSelector."
                + " Default: all sources.")
        List<NetworkPolicyPeer> clients,
    @Size(max = 16)
        @ValidationRule(value = PEERS_RULE, message = PEERS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 16 NetworkPolicy peers, such as Prometheus, that can reach the"
                + " monitoring port (8222) and the exporter. The monitoring port is"
                + " unauthenticated and exposes client names and addresses. Default: none.")
        List<NetworkPolicyPeer> scrapers) {

  static final NetworkPolicySpec EMPTY = new NetworkPolicySpec(null, null, null);

  private static final String PEERS_RULE =
      "self.all(p, has(p.ipBlock) != (has(p.podSelector) || has(p.namespaceSelector)))";
  private static final String PEERS_MESSAGE =
      "each peer must set podSelector, namespaceSelector or both, or only ipBlock";

  public boolean enabledOrDefault() {
    return !Boolean.FALSE.equals(enabled);
  }

  public List<NetworkPolicyPeer> scrapersOrEmpty() {
    return scrapers == null ? List.of() : scrapers;
  }
}
