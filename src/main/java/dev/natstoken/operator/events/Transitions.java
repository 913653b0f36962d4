package dev.natstoken.operator.events;

import dev.natstoken.operator.api.NatsTokenAuth;
import dev.natstoken.operator.api.NatsTokenAuthStatus;
import dev.natstoken.operator.api.NatsTokenAuthStatus.RotationStatus;
import dev.natstoken.operator.rotation.Cause;
import dev.natstoken.operator.rotation.Phase;
import dev.natstoken.operator.status.Conditions;
import dev.natstoken.operator.status.StatusFactory;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells what changed from one status to the next: as Events, and in the log. */
public final class Transitions {

  private static final Logger log = LoggerFactory.getLogger(Transitions.class);

  /** Takes what is to be told of a resource. */
  public interface Listener {
    void publish(NatsTokenAuth about, EventReason reason, String note);
  }

  private final Listener events;
  private final StalledNote stalledNote;

  public Transitions(Listener events, StalledNote stalledNote) {
    this.events = events;
    this.stalledNote = stalledNote;
  }

  public void publish(
      NatsTokenAuth resource, NatsTokenAuthStatus before, NatsTokenAuthStatus after) {
    token(resource, before, after);
    rotation(resource, before, after);
    List<Condition> was = StatusFactory.conditionsOf(before);
    List<Condition> is = StatusFactory.conditionsOf(after);
    if (after.configDigest() != null
        && (before == null || !after.configDigest().equals(before.configDigest()))) {
      tell(
          resource,
          EventReason.RolloutStarted,
          "Rolling out configuration " + after.configDigest());
    }
    if (!Conditions.isTrue(was, Conditions.READY) && Conditions.isTrue(is, Conditions.READY)) {
      tell(
          resource,
          EventReason.Ready,
          after.servers()
              + " servers are ready, token generation "
              + (after.token() == null ? "?" : after.token().generation()));
    }
    formerToken(resource, was, is);
    Optional<Condition> stalled = Conditions.find(is, Conditions.STALLED);
    Optional<String> stalledBefore =
        Conditions.find(was, Conditions.STALLED).map(Condition::getMessage);
    stalled
        .filter(s -> !stalledBefore.equals(Optional.of(s.getMessage())))
        .ifPresent(s -> tell(resource, EventReason.Stalled, stalledNote.of(s)));
  }

  private void formerToken(NatsTokenAuth resource, List<Condition> was, List<Condition> is) {
    Optional<Condition> before = Conditions.find(was, Conditions.FORMER_TOKEN);
    Optional<Condition> after = Conditions.find(is, Conditions.FORMER_TOKEN);
    if (before.isEmpty() && after.isPresent()) {
      tell(resource, EventReason.FormerTokenAccepted, after.get().getMessage());
    } else if (before.isPresent() && after.isEmpty()) {
      tell(
          resource,
          EventReason.FormerTokenRefused,
          "All servers now reject the previous token (FormerTokenAccepted had been"
              + " True since "
              + before.get().getLastTransitionTime()
              + ")");
    }
  }

  private void token(
      NatsTokenAuth resource, NatsTokenAuthStatus before, NatsTokenAuthStatus after) {
    Long was = before == null || before.token() == null ? null : before.token().generation();
    Long is = after.token() == null ? null : after.token().generation();
    if (is == null || Objects.equals(was, is)) {
      return;
    }
    String secret = "Secret " + after.token().secretName();
    if (was == null) {
      tell(resource, EventReason.TokenPublished, secret + " contains token generation " + is);
    } else {
      tell(
          resource,
          EventReason.TokenChanged,
          secret
              + " contains a new token: generation "
              + is
              + " replaced "
              + was
              + " because "
              + because(after.token().reason()));
    }
  }

  private void rotation(
      NatsTokenAuth resource, NatsTokenAuthStatus before, NatsTokenAuthStatus after) {
    RotationStatus was = before == null ? null : before.rotation();
    RotationStatus is = after.rotation();
    if (is == null) {
      if (was != null) {
        ended(resource, was, after);
      }
      return;
    }
    if (was == null || !Objects.equals(was.toGeneration(), is.toGeneration())) {
      tell(
          resource,
          EventReason.RotationStarted,
          "Rotating the token from generation "
              + is.fromGeneration()
              + " to "
              + is.toGeneration()
              + " because "
              + because(is.reason()));
    }
    boolean overlaps = Phase.Overlap.name().equals(is.phase());
    if (overlaps && (was == null || !is.phase().equals(was.phase()))) {
      Integer connected = is.previousTokenConnections();
      tell(
          resource,
          EventReason.OverlapStarted,
          "Both tokens work until "
              + is.overlapEndsAt()
              + (connected == null ? "" : "; connections using the previous token: " + connected));
    }
  }

  /** A token that was published and discarded since is told of as that. */
  private void ended(NatsTokenAuth resource, RotationStatus was, NatsTokenAuthStatus after) {
    long published = after.token() == null ? 0 : after.token().generation();
    if (published == was.toGeneration()) {
      tell(
          resource,
          EventReason.RotationFinished,
          "Rotation finished: only token generation " + published + " is accepted");
    } else if (published < was.toGeneration()) {
      tell(
          resource,
          EventReason.RotationWithdrawn,
          "Rotation to token generation "
              + was.toGeneration()
              + " was canceled before the token was published");
    }
  }

  private static String because(String reason) {
    return switch (Cause.valueOf(reason)) {
      case Created -> "no token existed";
      case Requested -> "the annotation " + NatsTokenAuth.ROTATE + " requested a rotation";
      case Scheduled -> "spec.rotation.interval elapsed";
      case ExistingSecretChanged -> "the Secret in spec.token.existingSecret changed";
      case Edited -> "the token Secret was edited";
      case OldCopy ->
          "an old copy of the Secret with a retired token was restored. To reuse that"
              + " token, write it to the Secret and remove the annotation"
              + " natstoken.dev/token-generation, or provide it through spec.token.existingSecret";
      case Discarded ->
          "the previous token was deleted or cleared, which revokes it without an overlap";
    };
  }

  private void tell(NatsTokenAuth resource, EventReason reason, String note) {
    log.info("{}: {}", reason, note);
    events.publish(resource, reason, note);
  }
}
