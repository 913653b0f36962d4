package dev.natstoken.operator.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.api.NatsTokenAuth;
import dev.natstoken.operator.api.NatsTokenAuthStatus;
import dev.natstoken.operator.api.NatsTokenAuthStatus.RotationStatus;
import dev.natstoken.operator.api.NatsTokenAuthStatus.TokenStatus;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which Events a change of the status is worth. */
class TransitionsTest {

  private static final NatsTokenAuthStatus FIRST = status(1, null, "sha256:1", ready());

  private final List<String> told = new ArrayList<>();
  private final Transitions transitions =
      new Transitions(
          (_, reason, note) -> told.add(reason + ": " + note), new StalledNote(Optional.empty()));

  @Test
  void theFirstStatusTellsOfTheTokenTheRolloutAndReadiness() {
    publish(null, FIRST);
    assertThat(told)
        .containsExactly(
            "TokenPublished: Secret orders-nats-token contains token generation 1",
            "RolloutStarted: Rolling out configuration sha256:1",
            "Ready: 3/3 servers are ready, token generation 1");
  }

  @Test
  void anEqualStatusTellsNothing() {
    publish(FIRST, FIRST);
    assertThat(told).isEmpty();
  }

  @Test
  void aRotationTellsOfItsBeginningItsOverlapTheNewTokenAndItsEnd() {
    NatsTokenAuthStatus split = status(1, rotation("Split"), "sha256:1", ready());
    NatsTokenAuthStatus overlap = status(2, rotation("Overlap"), "sha256:1", ready());
    NatsTokenAuthStatus finish = status(2, rotation("Finish"), "sha256:1", ready());
    NatsTokenAuthStatus done = status(2, null, "sha256:1", ready());
    publish(FIRST, split);
    publish(split, split);
    publish(split, overlap);
    publish(overlap, finish);
    publish(finish, done);
    assertThat(told)
        .containsExactly(
            "RotationStarted: Rotating the token from generation 1 to 2 because the"
                + " annotation natstoken.dev/rotate requested a rotation",
            "TokenChanged: Secret orders-nats-token contains a new token: generation 2"
                + " replaced 1 because the annotation natstoken.dev/rotate requested a rotation",
            "OverlapStarted: Both tokens work until 2026-01-02T03:04:05Z; connections"
                + " using the previous token: 4",
            "RotationFinished: Rotation finished: only token generation 2 is accepted");
  }

  @Test
  void aRotationThatEndsBeforeItsTokenIsPublishedIsWithdrawn() {
    publish(status(1, rotation("Prepare"), "sha256:1", ready()), FIRST);
    assertThat(told)
        .containsExactly(
            "RotationWithdrawn: Rotation to token generation 2 was canceled before the"
                + " token was published");
  }

  @Test
  void aRotationWhoseTokenIsDiscardedAfterItWasPublishedIsNotCalledOff() {
    publish(
        status(2, rotation("Overlap"), "sha256:1", ready()), status(3, null, "sha256:1", ready()));
    assertThat(told).singleElement().asString().startsWith("TokenChanged: ");
  }

  @Test
  void aProblemIsToldOnceAndAgainWhenItsMessageChanges() {
    NatsTokenAuthStatus one = status(1, null, "sha256:1", stalled("Pod a"));
    NatsTokenAuthStatus other = status(1, null, "sha256:1", stalled("Pod b"));
    publish(FIRST, one);
    publish(one, one);
    publish(one, other);
    assertThat(told).containsExactly("Stalled: PodsFailing: Pod a", "Stalled: PodsFailing: Pod b");
  }

  private void publish(NatsTokenAuthStatus before, NatsTokenAuthStatus after) {
    transitions.publish(new NatsTokenAuth(), before, after);
  }

  private static NatsTokenAuthStatus status(
      long generation, RotationStatus rotation, String digest, Condition condition) {
    return new NatsTokenAuthStatus(
        1L,
        List.of(condition),
        3,
        3,
        "3/3",
        null,
        new TokenStatus("orders-nats-token", generation, null, "Requested", null),
        rotation,
        digest,
        null,
        null,
        null,
        null,
        null);
  }

  private static RotationStatus rotation(String phase) {
    return new RotationStatus(phase, "Requested", 1L, 2L, null, "2026-01-02T03:04:05Z", 4, null);
  }

  private static Condition ready() {
    return new ConditionBuilder().withType("Ready").withStatus("True").build();
  }

  private static Condition stalled(String message) {
    return new ConditionBuilder()
        .withType("Stalled")
        .withStatus("True")
        .withReason("PodsFailing")
        .withMessage(message)
        .build();
  }
}
