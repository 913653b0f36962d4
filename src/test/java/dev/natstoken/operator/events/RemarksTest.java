package dev.natstoken.operator.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.api.NatsTokenAuth;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is told of a resource beside its status. */
class RemarksTest {

  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

  private final List<String> told = new ArrayList<>();
  private final Remarks remarks = new Remarks((_, reason, note) -> told.add(reason + ": " + note));
  private final NatsTokenAuth resource = new NatsTokenAuth();

  @BeforeEach
  void aResourceHasAnUid() {
    resource.setMetadata(new ObjectMetaBuilder().withUid("uid").build());
  }

  @Test
  void aRequestThatCannotBeMetNamesTheFieldWhereTheTokenIs() {
    remarks.requestUnmet(resource);
    assertThat(told)
        .singleElement()
        .asString()
        .startsWith("RotationImpossible: ")
        .contains("spec.token.existingSecret");
  }

  @Test
  void whatAnybodyMayCauseIsToldOnceEach() {
    for (int i = 0; i < 3; i++) {
      remarks.lookalikes(resource, Optional.of("a pod"), NOW);
      remarks.changedByOthers(resource, Optional.of("a field"), NOW);
    }
    assertThat(told).containsExactly("LookalikeIgnored: a pod", "ChangedByOthers: a field");
  }

  @Test
  void whereThereIsNoSentenceNothingIsTold() {
    remarks.lookalikes(resource, Optional.empty(), NOW);
    remarks.changedByOthers(resource, Optional.empty(), NOW);
    assertThat(told).isEmpty();
  }

  @Test
  void standingBackIsToldOnceForEachTimeThatAnotherOneIsThere() {
    standBack("one", 0);
    standBack("the same by another name", 60);
    assertThat(told)
        .singleElement()
        .asString()
        .startsWith("StandingBack: The operator in namespace here is on standby until one stops");
    remarks.standingBack(resource, "here", Optional.empty(), NOW);
    standBack("one", 61);
    assertThat(told).hasSize(2);
  }

  private void standBack(String other, int minutes) {
    remarks.standingBack(
        resource, "here", Optional.of(other), NOW.plus(Duration.ofMinutes(minutes)));
  }
}
