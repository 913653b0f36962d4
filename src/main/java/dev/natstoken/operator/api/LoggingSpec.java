package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** What the servers log. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record LoggingSpec(
    @JsonPropertyDescription("Enables debug logging. Default: false.") Boolean debug,
    @JsonPropertyDescription(
            "Logs every protocol message, including subjects and payloads. The"
                + " authentication token is redacted. Default: false.")
        Boolean trace,
    @JsonPropertyDescription(
            "Enables trace and extends it to system account traffic (trace_verbose)."
                + " Default: false.")
        Boolean traceVerbose,
    @JsonPropertyDescription("Starts each log line with a timestamp (logtime). Default: true.")
        Boolean logtime,
    @Min(1)
        @Max(1048576)
        @JsonPropertyDescription(
            "Maximum number of payload bytes logged per traced message"
                + " (max_traced_msg_len), from 1 byte to 1 MiB. Applies only when tracing is"
                + " enabled. Default: unlimited.")
        Integer maxTracedMessageLength) {

  static final LoggingSpec EMPTY = new LoggingSpec(null, null, null, null, null);

  public boolean debugOrDefault() {
    return Boolean.TRUE.equals(debug);
  }

  public boolean traceOrDefault() {
    return Boolean.TRUE.equals(trace);
  }

  public boolean traceVerboseOrDefault() {
    return Boolean.TRUE.equals(traceVerbose);
  }

  public boolean logtimeOrDefault() {
    return !Boolean.FALSE.equals(logtime);
  }
}
