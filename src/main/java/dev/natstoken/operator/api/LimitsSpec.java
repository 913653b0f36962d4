package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Duration;

/**
 * Limits of each server; an absent one is nats-server's own default, but for those of lame duck.
 * The rules over two fields are nats-server's own: it does not start when one is broken.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value =
        "(has(self.maxPayload) ? self.maxPayload : 1048576)"
            + " <= (has(self.maxPending) ? self.maxPending : 67108864)",
    message =
        "limits.maxPayload must not exceed limits.maxPending (defaults: 1 MiB and 64"
            + " MiB). Decrease maxPayload or increase maxPending")
@ValidationRule(
    value =
        "!(has(self.lameDuckDuration) && !self.lameDuckDuration.matches('"
            + DurationText.PATTERN
            + "')) && !(has(self.lameDuckGracePeriod) && !self.lameDuckGracePeriod.matches('"
            + DurationText.PATTERN
            + "')) ? duration(has(self.lameDuckGracePeriod) ? self.lameDuckGracePeriod : '5s')"
            + " < duration(has(self.lameDuckDuration) ? self.lameDuckDuration : '30s') : true",
    message =
        "limits.lameDuckGracePeriod must be shorter than limits.lameDuckDuration"
            + " (defaults: 5s and 30s)")
public record LimitsSpec(
    @Min(1024)
        @Max(67108864)
        @JsonPropertyDescription(
            "Maximum message payload in bytes (max_payload), from 1 KiB to 64 MiB. Must not"
                + " exceed maxPending. Default: 1 MiB.")
        Integer maxPayload,
    @Min(1)
        @Max(1000000)
        @JsonPropertyDescription(
            "Maximum number of client connections per server (max_connections), from 1 to"
                + " 1000000. The operator needs a free connection to verify the token. Default:"
                + " 65536.")
        Integer maxConnections,
    @Min(1)
        @Max(10000000)
        @JsonPropertyDescription(
            "Maximum number of subscriptions per connection (max_subscriptions), from 1 to"
                + " 10000000. Default: unlimited.")
        Integer maxSubscriptions,
    @Min(65536)
        @Max(1073741824)
        @JsonPropertyDescription(
            "Maximum number of bytes buffered for a slow client before it is disconnected"
                + " (max_pending), from 64 KiB to 1 GiB. Must be at least maxPayload. Default: 64"
                + " MiB.")
        Integer maxPending,
    @Min(4096)
        @Max(1048576)
        @JsonPropertyDescription(
            "Maximum length of a protocol line in bytes (max_control_line), from 4 KiB to 1"
                + " MiB. Limits the combined length of subject and queue names. Default: 4 KiB.")
        Integer maxControlLine,
    @Size(max = 7)
        @Pattern(DurationText.PATTERN)
        @ValidationRule(
            value =
                "!self.matches('"
                    + DurationText.PATTERN
                    + "') || (duration(self) >= duration('1s') && duration(self) <="
                    + " duration('1h'))",
            message = "limits.pingInterval must be between 1s and 1h")
        @JsonPropertyDescription(
            "Interval between pings to an idle client (ping_interval), from 1s to 1h."
                + " Default: 2m.")
        String pingInterval,
    @Min(1)
        @Max(100)
        @JsonPropertyDescription(
            "Number of unanswered pings after which a client is disconnected (ping_max),"
                + " from 1 to 100. Default: 2.")
        Integer pingMax,
    @Size(max = 7)
        @Pattern(DurationText.PATTERN)
        @ValidationRule(
            value =
                "!self.matches('"
                    + DurationText.PATTERN
                    + "') || (duration(self) >= duration('1s') && duration(self) <="
                    + " duration('5m'))",
            message = "limits.writeDeadline must be between 1s and 5m")
        @JsonPropertyDescription(
            "How long a write to a client can block before the client is disconnected"
                + " (write_deadline), from 1s to 5m. Default: 10s.")
        String writeDeadline,
    @Size(max = 7)
        @Pattern(DurationText.PATTERN)
        @ValidationRule(
            value =
                "!self.matches('"
                    + DurationText.PATTERN
                    + "') || (duration(self) >= duration('30s') && duration(self) <="
                    + " duration('1h'))",
            message = "limits.lameDuckDuration must be between 30s and 1h")
        @JsonPropertyDescription(
            "Period over which a terminating server closes its client connections"
                + " (lame_duck_duration), from 30s to 1h. A longer period spreads out"
                + " reconnections but slows rolling updates. The pod's termination grace period is"
                + " 30s longer. Default: 30s.")
        String lameDuckDuration,
    @Size(max = 7)
        @Pattern(DurationText.PATTERN)
        @JsonPropertyDescription(
            "How long a terminating server waits before it starts closing client"
                + " connections (lame_duck_grace_period). Counts toward lameDuckDuration and must"
                + " be shorter. Default: 5s.")
        String lameDuckGracePeriod) {

  static final LimitsSpec EMPTY =
      new LimitsSpec(null, null, null, null, null, null, null, null, null, null);

  private static final Duration LAME_DUCK = Duration.ofSeconds(30);
  private static final Duration LAME_DUCK_GRACE = Duration.ofSeconds(5);

  public Duration lameDuckDurationOrDefault() {
    return lameDuckDuration == null ? LAME_DUCK : DurationText.parse(lameDuckDuration);
  }

  public Duration lameDuckGracePeriodOrDefault() {
    return lameDuckGracePeriod == null ? LAME_DUCK_GRACE : DurationText.parse(lameDuckGracePeriod);
  }
}
