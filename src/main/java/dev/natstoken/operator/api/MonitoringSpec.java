package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** Metrics of the servers. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value =
        "!has(self.podMonitor) || !has(self.podMonitor.enabled) || !self.podMonitor.enabled ||"
            + " (has(self.exporter) && has(self.exporter.enabled) && self.exporter.enabled)",
    message =
        "monitoring.podMonitor requires monitoring.exporter: nats-server does not serve"
            + " Prometheus metrics. Set monitoring.exporter.enabled to true")
public record MonitoringSpec(
    @Nullable
        @JsonPropertyDescription(
            "The prometheus-nats-exporter sidecar, which reads the server's monitoring port"
                + " and serves /metrics on port 7777. Allow access to that port with"
                + " networkPolicy.scrapers. Default: disabled.")
        Exporter exporter,
    @Nullable
        @JsonPropertyDescription(
            "A Prometheus Operator PodMonitor for the exporters. Requires exporter.enabled."
                + " Default: disabled.")
        PodMonitorSpec podMonitor) {

  /** The sidecar that turns the monitoring pages into metrics. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Exporter(
      @Required @JsonPropertyDescription("Runs the exporter in every server pod.") Boolean enabled,
      @Size(min = 1, max = 255)
          @Pattern(ImageSpec.REPOSITORY)
          @ValidationRule(
              value = ImageSpec.WITHOUT_TAG,
              message =
                  "exporter.repository must not include a tag. Set the tag in exporter.version")
          @JsonPropertyDescription(
              "Exporter image repository, without a tag. Default: the repository configured"
                  + " in the operator, normally natsio/prometheus-nats-exporter.")
          String repository,
      @Size(max = 24)
          @Pattern("^[0-9]{1,3}\\.[0-9]{1,3}\\.[0-9]{1,3}$")
          @JsonPropertyDescription("Exporter version, used as the image tag. Default: 0.20.1.")
          String version,
      @Nullable
          @JsonPropertyDescription(
              "Resource requests and limits of the exporter container. Default: none.")
          ResourcesSpec resources) {

    public static final String DEFAULT_REPOSITORY = "natsio/prometheus-nats-exporter";

    public static final String DEFAULT_VERSION = "0.20.1";

    public ResourcesSpec resourcesOrEmpty() {
      return resources == null ? ResourcesSpec.EMPTY : resources;
    }
  }
}
