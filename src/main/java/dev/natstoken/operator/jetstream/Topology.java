package dev.natstoken.operator.jetstream;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server layout that the contents of a JetStream volume depend on.
 *
 * @param replicas 1 for a standalone server, otherwise the size of the NATS cluster
 * @param domain empty if there is none
 */
public record Topology(int replicas, String domain) {

  /** Records the topology on a PersistentVolumeClaim, in the format of {@link #toString}. */
  public static final String ANNOTATION = "natstoken.dev/jetstream-topology";

  /** The annotation value with which a user declares that a volume holds no data. */
  public static final String EMPTY = "empty";

  private static final Pattern FORMAT =
      Pattern.compile("replicas=([1-9][0-9]?)(?:,domain=([-_A-Za-z0-9]{1,32}))?");

  static Optional<Topology> parse(String text) {
    return Optional.of(FORMAT.matcher(text))
        .filter(Matcher::matches)
        .map(m -> new Topology(Integer.parseInt(m.group(1)), Objects.toString(m.group(2), "")));
  }

  /** Whether the other topology is the same, or the same NATS cluster with more servers. */
  boolean canGrowTo(Topology other) {
    return equals(other)
        || (replicas > 1 && replicas < other.replicas && domain.equals(other.domain));
  }

  @Override
  public String toString() {
    return "replicas=" + replicas + (domain.isEmpty() ? "" : ",domain=" + domain);
  }
}
