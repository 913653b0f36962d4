package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Duration;
import java.util.Optional;

/** When the token changes by itself, and how long the former one works beside it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record RotationSpec(
    @Size(min = 2, max = 20)
        @Pattern(DurationText.COMPOUND)
        @ValidationRule(
            value =
                "size(self) < 2 || !self.matches('"
                    + DurationText.COMPOUND
                    + "') || duration(self) >= duration('1m')",
            message = "rotation.interval must be 1m or longer")
        @JsonPropertyDescription(
            "Time between scheduled rotations, such as 720h; at least 1m. A rotation is due"
                + " up to 10% early, so that resources do not all rotate at once. This is not a"
                + " maximum token age: rotation.window can delay a rotation, and the token stays"
                + " valid until the rotation ends. Cannot be combined with token.existingSecret."
                + " Default: no scheduled rotation.")
        String interval,
    @Size(min = 2, max = 20)
        @Pattern(DurationText.COMPOUND)
        @JsonPropertyDescription(
            "How long both the previous and the new token are accepted. Must not exceed"
                + " interval. After 90s, the overlap ends early if no client uses the previous"
                + " token. With 0s, each server rejects the previous token as soon as it restarts."
                + " Default: 10m, or interval if that is shorter.")
        String overlap,
    @JsonPropertyDescription(
            "With 1 replica, runs a temporary second server during a rotation so that both"
                + " tokens work. If false, and always with jetstream, a rotation causes downtime"
                + " while the single server restarts. Ignored with 2 or more replicas. Default:"
                + " true.")
        Boolean surge,
    @Nullable
        @JsonPropertyDescription(
            "Maintenance window in which scheduled rotations can start. A missed rotation"
                + " starts in the next window. Does not delay manual rotation or revocation."
                + " Requires interval. Default: any time.")
        WindowSpec window) {

  static final RotationSpec EMPTY = new RotationSpec(null, null, null, null);

  private static final Duration DEFAULT_OVERLAP = Duration.ofMinutes(10);

  public Optional<WindowSpec> windowIfAny() {
    return Optional.ofNullable(window);
  }

  public boolean surgeOrDefault() {
    return surge == null || surge;
  }

  public Optional<Duration> intervalIfAny() {
    return Optional.ofNullable(interval).map(DurationText::parse);
  }

  public Duration overlapOrDefault() {
    if (overlap != null) {
      return DurationText.parse(overlap);
    }
    return intervalIfAny().filter(i -> i.compareTo(DEFAULT_OVERLAP) < 0).orElse(DEFAULT_OVERLAP);
  }
}
