package dev.natstoken.operator.observed;

import dev.natstoken.operator.api.NatsTokenAuthSpec;
import dev.natstoken.operator.desired.Owner;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a second server may stand in while the token of a single one changes. The first of these
 * that applies speaks against it:
 *
 * <ol>
 *   <li>The user does not want it.
 *   <li>A single server with JetStream is no NATS cluster, because one that joins a cluster would
 *       lose its streams.
 *   <li>Clients with TLS could not verify it. The certificate is good for the server that there is,
 *       so this is no problem of the resource.
 * </ol>
 *
 * @param hindrance what speaks against it
 */
public record SecondServer(Optional<String> hindrance) {

  /** For a set of any size; it matters for a single server only. */
  public static SecondServer of(NatsTokenAuthSpec spec, Owner owner, Certificates certificates) {
    Optional<String> unnamed = unnamed(owner, certificates);
    if (!spec.rotationOrDefault().surgeOrDefault()) {
      return new SecondServer(Optional.of("spec.rotation.surge is false"));
    } else if (spec.jetstreamIfAny().isPresent()) {
      return new SecondServer(Optional.of("a surge server cannot be used with JetStream"));
    } else if (unnamed.isPresent()) {
      return new SecondServer(
          Optional.of(
              "a surge server cannot be used because the certificate in spec.tls is not"
                  + " valid for "
                  + unnamed.get()));
    }
    return new SecondServer(Optional.empty());
  }

  /** A name of the second server that the certificate lacks. */
  private static Optional<String> unnamed(Owner owner, Certificates certificates) {
    return certificates
        .clients()
        .flatMap(c ->
            Stream.of(owner.names().podHost(1, owner.namespace()), owner.podHost(1))
                .filter(host -> !c.isValidFor(host))
                .findFirst());
  }

  /**
   * How many servers count as replicas: the second one is there for a rotation alone, also if the
   * user has changed his mind since.
   */
  public static int counted(int replicas, int servers) {
    return replicas == 1 && servers == 2 ? 1 : servers;
  }

  public boolean possible() {
    return hindrance.isEmpty();
  }

  /** What the user should know who may count on it; nothing where no overlap is wanted. */
  public Optional<String> note(NatsTokenAuthSpec spec) {
    boolean counts =
        spec.replicasOrDefault() == 1 && !spec.rotationOrDefault().overlapOrDefault().isZero();
    return hindrance
        .filter(_ -> counts)
        .map(why -> "rotating the token causes downtime while the server restarts: " + why);
  }
}
