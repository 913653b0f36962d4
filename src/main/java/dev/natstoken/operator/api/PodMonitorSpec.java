package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** How Prometheus Operator finds the exporters. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value =
        "!has(self.interval) || !has(self.scrapeTimeout) || [self.interval,"
            + " self.scrapeTimeout].exists(d, !d.matches('"
            + DurationText.PATTERN
            + "')) || duration(self.scrapeTimeout) <= duration(self.interval)",
    message = "podMonitor.scrapeTimeout must not be longer than podMonitor.interval")
public record PodMonitorSpec(
    @Required
        @JsonPropertyDescription(
            "Creates a PodMonitor for the exporters. If the PodMonitor CRD is not"
                + " installed, the message of the Ready condition reports this and the servers are"
                + " unaffected.")
        Boolean enabled,
    @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional labels for the PodMonitor, for example to match the"
                + " podMonitorSelector of your Prometheus. The operator's labels cannot be"
                + " overridden.")
        Map<String, @Size(max = 63) @Pattern(UserMetadata.LABEL_VALUE) String> labels,
    @Size(max = 7)
        @Pattern(DurationText.PATTERN)
        @ValidationRule(
            value = PodMonitorSpec.UP_TO_AN_HOUR,
            message = "podMonitor.interval must be between 1s and 1h")
        @JsonPropertyDescription(
            "Scrape interval, from 1s to 1h. Default: the global scrape interval of"
                + " Prometheus.")
        String interval,
    @Size(max = 7)
        @Pattern(DurationText.PATTERN)
        @ValidationRule(
            value = PodMonitorSpec.UP_TO_AN_HOUR,
            message = "podMonitor.scrapeTimeout must be between 1s and 1h")
        @JsonPropertyDescription(
            "Scrape timeout, from 1s to 1h. Must not exceed interval. If interval is unset"
                + " and the timeout exceeds the global scrape interval, Prometheus Operator"
                + " ignores the PodMonitor. Default: the global scrape timeout of Prometheus.")
        String scrapeTimeout) {

  static final String UP_TO_AN_HOUR =
      "!self.matches('"
          + DurationText.PATTERN
          + "') || (duration(self) >= duration('1s') && duration(self) <= duration('1h'))";

  public Map<String, String> labelsOrEmpty() {
    return labels == null ? Map.of() : labels;
  }
}
