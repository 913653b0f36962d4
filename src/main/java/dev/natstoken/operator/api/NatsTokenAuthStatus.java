package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;

/** What the operator saw and proved. Names no token and no hash. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record NatsTokenAuthStatus(
    @JsonPropertyDescription("The metadata.generation that this status describes.")
        Long observedGeneration,
    @JsonPropertyDescription(
            "Conditions such as Ready, Reconciling, Stalled, Verified and Paused, which"
                + " follow kstatus conventions.")
        List<Condition> conditions,
    @StatusReplicas
        @JsonPropertyDescription(
            "Number of server pods, excluding the temporary pod that rotation.surge adds.")
        Integer replicas,
    @JsonPropertyDescription("Number of ready server pods that run the latest configuration.")
        Integer readyReplicas,
    @JsonPropertyDescription("Ready, up-to-date servers out of the desired number, such as 3/3.")
        String servers,
    @LabelSelector @JsonPropertyDescription("Label selector of the server pods.") String selector,
    @JsonPropertyDescription("Metadata of the published token. Does not include its value.")
        TokenStatus token,
    @JsonPropertyDescription(
            "Progress of the current rotation. Unset if no rotation is in progress.")
        RotationStatus rotation,
    @JsonPropertyDescription(
            "Digest of the desired server configuration. An up-to-date server reports the"
                + " same digest at /varz.")
        String configDigest,
    @JsonPropertyDescription("Version of nats-server. Updated when a rollout completes.")
        String version,
    @JsonPropertyDescription("Address of the client Service, without credentials.") String endpoint,
    @JsonPropertyDescription("The Secret that workloads bind to through Service Binding.")
        Binding binding,
    @Size(max = 32)
        @JsonPropertyDescription(
            "Largest size requested by the servers' PersistentVolumeClaims. Shows the"
                + " previous size if the storage cannot provide a requested expansion. Unset"
                + " without jetstream.fileStore.")
        String claimSize,
    @JsonPropertyDescription(
            "Earliest expiry time of the certificates in spec.tls (UTC, RFC 3339). Unset"
                + " without TLS.")
        String certificateExpiresAt) {

  /** This status, with what another one says of how many servers there are, and of itself. */
  public NatsTokenAuthStatus withCountsOf(NatsTokenAuthStatus other) {
    return new NatsTokenAuthStatus(
        observedGeneration,
        other.conditions,
        other.replicas,
        other.readyReplicas,
        other.servers,
        selector,
        token,
        rotation,
        configDigest,
        version,
        endpoint,
        binding,
        claimSize,
        certificateExpiresAt);
  }

  /** The token in use, without its value. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record TokenStatus(
      @JsonPropertyDescription("Name of the Secret from which clients read the token.")
          String secretName,
      @JsonPropertyDescription("Sequence number of the token, incremented for each new token.")
          Long generation,
      @JsonPropertyDescription("Time when the token came into use (UTC, RFC 3339).")
          String createdAt,
      @JsonPropertyDescription(
              "Cause of the last token change: Created, Requested, Scheduled,"
                  + " ExistingSecretChanged, Edited, Discarded or OldCopy.")
          String reason,
      @JsonPropertyDescription(
              "Start time of the next scheduled rotation (UTC, RFC 3339). Unset without"
                  + " rotation.interval.")
          String nextRotationAt) {}

  /** A rotation during which both tokens work. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record RotationStatus(
      @JsonPropertyDescription("Current phase: Prepare, Split, Overlap or Finish.") String phase,
      @JsonPropertyDescription("Cause of the rotation. See token.reason for the values.")
          String reason,
      @JsonPropertyDescription("Generation of the previous token.") Long fromGeneration,
      @JsonPropertyDescription("Generation of the new token.") Long toGeneration,
      @JsonPropertyDescription(
              "Time when the operator first reported the rotation (UTC, RFC 3339).")
          String startedAt,
      @JsonPropertyDescription(
              "Deadline of the overlap (UTC, RFC 3339), after which a rolling update removes"
                  + " the previous token. Set from the Overlap phase onward.")
          String overlapEndsAt,
      @JsonPropertyDescription(
              "Number of connections that use the previous token. Unset if unknown.")
          Integer previousTokenConnections,
      @JsonPropertyDescription("Up to 20 clients that are still connected with the previous token.")
          List<Straggler> stragglers) {}

  /** A client that is connected with the former token. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Straggler(
      @JsonPropertyDescription("Connection name set by the client, or its MQTT client ID.")
          String name,
      @JsonPropertyDescription(
              "Namespace of the client's pod, if known. The operator searches this namespace"
                  + " and those that receive the token through a NatsTokenAccess.")
          String namespace,
      @JsonPropertyDescription("Name of the client's pod, if known.") String pod,
      @JsonPropertyDescription("IP address of the client.") String ip,
      @JsonPropertyDescription("Language of the client library, or mqtt.") String language,
      @JsonPropertyDescription("Version of the client library.") String version) {}

  /** Name of the Secret, as the Service Binding specification wants it. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Binding(@JsonPropertyDescription("Name of the Secret.") String name) {}
}
