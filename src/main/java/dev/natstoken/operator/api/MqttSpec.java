package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The listener for MQTT clients. An absent field is nats-server's own default. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record MqttSpec(
    @Required
        @JsonPropertyDescription(
            "Accepts MQTT 3.1.1 clients on port 1883, with TLS if spec.tls is set. If"
                + " WebSocket is enabled, MQTT is also served there at /mqtt. Clients send the"
                + " token as the password, with any user name. Requires jetstream.fileStore.")
        Boolean enabled,
    @Size(max = 7)
        @Pattern(DurationText.PATTERN)
        @ValidationRule(
            value =
                "!self.matches('"
                    + DurationText.PATTERN
                    + "') || (duration(self) >= duration('1s') && duration(self) <="
                    + " duration('1h'))",
            message = "mqtt.ackWait must be between 1s and 1h")
        @JsonPropertyDescription(
            "How long the server waits for the acknowledgment of a QoS 1 or 2 message"
                + " before redelivering it (ack_wait), from 1s to 1h. Applies to new"
                + " subscriptions. Default: 30s.")
        String ackWait,
    @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
            "Maximum number of unacknowledged QoS 1 and 2 messages per subscription"
                + " (max_ack_pending), from 1 to 65535. The total per session is limited to 65535,"
                + " and a subscription that ends in # counts twice. Applies to new subscriptions."
                + " Default: 1024.")
        Integer maxAckPending,
    @Min(1)
        @Max(5)
        @JsonPropertyDescription(
            "Number of replicas of the streams that store MQTT sessions and messages"
                + " (stream_replicas), from 1 to 5 and at most spec.replicas. Applies when the"
                + " first MQTT client connects; use `nats stream edit` to change it later."
                + " Default: spec.replicas, up to 3.")
        Integer streamReplicas,
    @JsonPropertyDescription(
            "Stores each subscription's delivery state in memory instead of on disk"
                + " (consumer_memory_storage). A single server loses this state when it restarts."
                + " Applies to new subscriptions. Default: false.")
        Boolean consumerMemoryStorage,
    @Size(max = 7)
        @Pattern(DurationText.PATTERN)
        @ValidationRule(
            value =
                "!self.matches('"
                    + DurationText.PATTERN
                    + "') || (duration(self) >= duration('1s') && duration(self) <="
                    + " duration('8760h'))",
            message = "mqtt.consumerInactiveThreshold must be between 1s and 8760h")
        @JsonPropertyDescription(
            "How long a client can be disconnected before its QoS 1 and 2 subscriptions and"
                + " their pending messages are deleted (consumer_inactive_threshold), from 1s to"
                + " 8760h. Applies to new subscriptions. Default: unlimited.")
        String consumerInactiveThreshold,
    @JsonPropertyDescription(
            "Disconnects clients that publish with QoS 2 (reject_qos2_publish). Default:"
                + " false.")
        Boolean rejectQos2Publish,
    @JsonPropertyDescription(
            "Downgrades QoS 2 subscriptions to QoS 1 (downgrade_qos2_subscribe). Default:"
                + " false.")
        Boolean downgradeQos2Subscribe) {

  private static final int MOST_BY_DEFAULT = 3;

  /**
   * Where nobody says, nats-server counts the addresses that its routes resolve to at that moment:
   * a server that is away then, or has two addresses, makes it a wrong number that stays.
   */
  public int streamReplicasOrDefault(int servers) {
    return streamReplicas == null ? Math.min(servers, MOST_BY_DEFAULT) : streamReplicas;
  }
}
