package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;

/** When scheduled rotations may begin. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record WindowSpec(
    @Size(min = 1, max = 7)
        @JsonPropertyDescription(
            "Days on which the window opens, such as [Saturday, Sunday]. Default: every" + " day.")
        List<Day> days,
    @Required
        @Size(min = 5, max = 5)
        @Pattern("^([01][0-9]|2[0-3]):[0-5][0-9]$")
        @JsonPropertyDescription(
            "Time at which the window opens, as HH:MM in timeZone. A time that daylight"
                + " saving time skips is moved forward by the length of the gap.")
        String start,
    @Required
        @Size(min = 2, max = 20)
        @Pattern(DurationText.COMPOUND)
        @ValidationRule(
            value =
                "size(self) < 2 || !self.matches('"
                    + DurationText.COMPOUND
                    + "') || (duration(self) >= duration('1m') && duration(self) <="
                    + " duration('24h'))",
            message = "rotation.window.duration must be between 1m and 24h")
        @JsonPropertyDescription(
            "Length of the window, from 1m to 24h. A rotation in progress continues after"
                + " the window closes. To leave it time to finish within the window, use at least"
                + " twice rotation.overlap.")
        String duration,
    @Size(max = 32)
        @Pattern("^[A-Za-z][-+A-Za-z0-9_]*(/[-+A-Za-z0-9_]+){0,2}$")
        @ValidationRule(
            value =
                "!self.matches('^[A-Za-z][-+A-Za-z0-9_]*(/[-+A-Za-z0-9_]+){0,2}$') ||"
                    + " (self != 'Local' && timestamp('2026-01-01T00:00:00Z').getHours(self) >= 0)",
            message =
                "rotation.window.timeZone must be an IANA time zone name, such as Europe/Berlin")
        @JsonPropertyDescription(
            "IANA time zone of the window, such as Europe/Berlin. Default: UTC.")
        String timeZone) {

  /** The days, by the names that {@link java.time.DayOfWeek} has in capitals. */
  public enum Day {
    Monday,
    Tuesday,
    Wednesday,
    Thursday,
    Friday,
    Saturday,
    Sunday
  }

  public List<Day> daysOrDefault() {
    return days == null ? List.of(Day.values()) : days;
  }

  public LocalTime startTime() {
    return LocalTime.parse(start);
  }

  public Duration length() {
    return DurationText.parse(duration);
  }

  public String timeZoneOrDefault() {
    return timeZone == null ? "UTC" : timeZone;
  }
}
