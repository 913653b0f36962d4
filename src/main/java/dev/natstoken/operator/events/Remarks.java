package dev.natstoken.operator.events;

import dev.natstoken.operator.api.NatsTokenAuth;
import dev.natstoken.operator.events.Transitions.Listener;
import dev.natstoken.operator.status.SaidOnce;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells of a resource what its status does not say: as Events, and in the log. */
public final class Remarks {

  private static final Logger log = LoggerFactory.getLogger(Remarks.class);

  private final Listener events;
  private final SaidOnce lookalikes = new SaidOnce();
  private final SaidOnce changes = new SaidOnce();
  private final SaidOnce standingBack = new SaidOnce();

  public Remarks(Listener events) {
    this.events = events;
  }

  /** Somebody asked for a rotation of a token that the operator does not make. */
  public void requestUnmet(NatsTokenAuth resource) {
    tell(
        resource,
        EventReason.RotationImpossible,
        "Annotation "
            + NatsTokenAuth.ROTATE
            + " has no effect on a user-provided token. To rotate the token, update the"
            + " Secret named in spec.token.existingSecret");
  }

  /** Something looks like one of its objects and is none, if there is a sentence to say so. */
  public void lookalikes(NatsTokenAuth resource, Optional<String> sentence, Instant now) {
    sentence
        .filter(s -> lookalikes.isNew(resource, s, now))
        .ifPresent(s -> tell(resource, EventReason.LookalikeIgnored, s));
  }

  /** Somebody else changes what the operator writes, if there is a sentence to say so. */
  public void changedByOthers(NatsTokenAuth resource, Optional<String> sentence, Instant now) {
    sentence
        .filter(s -> changes.isNew(resource, s, now))
        .ifPresent(s -> tell(resource, EventReason.ChangedByOthers, s));
  }

  /**
   * Another installation of the operator looks after the resource, if one does. It is said once,
   * whoever the other one calls itself next.
   *
   * @param namespace where this one runs
   */
  public void standingBack(
      NatsTokenAuth resource, String namespace, Optional<String> other, Instant now) {
    if (other.isEmpty()) {
      standingBack.forget(resource);
    } else if (standingBack.isNew(resource, namespace, now)) {
      tell(
          resource,
          EventReason.StandingBack,
          "The operator in namespace "
              + namespace
              + " is on standby until "
              + other.get()
              + " stops managing this namespace (Lease natstokenauths.natstoken.dev). To run"
              + " both installations, configure them to watch different namespaces");
    }
  }

  private void tell(NatsTokenAuth resource, EventReason reason, String note) {
    log.info("{}: {}", reason, note);
    events.publish(resource, reason, note);
  }
}
