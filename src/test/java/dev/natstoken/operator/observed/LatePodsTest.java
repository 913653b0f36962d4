package dev.natstoken.operator.observed;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatePodsTest {

  private static final Instant SINCE = Instant.parse("2026-01-02T03:04:05Z");
  private static final Instant LATER = SINCE.plusSeconds(121);

  @Test
  void aServerThatRunsAndDoesNotGetReadyIsNamedWithWhereToLook() {
    assertThat(LatePods.waiting(List.of(pod("True", null), pod("False", null)), LATER))
        .hasValue(
            "Pod orders-nats-1 has not been ready since 2026-01-02T03:04:05Z. Check"
                + " kubectl describe pod orders-nats-1 and the pod's log");
  }

  @Test
  void oneOnALostNodeIsNamedWithItsNode() {
    assertThat(LatePods.waiting(List.of(pod("False", SINCE.toString())), LATER))
        .hasValueSatisfying(s ->
            assertThat(s)
                .contains(
                    "Pod orders-nats-1", "its node worker-7 may be unreachable", "delete the"));
  }

  @Test
  void oneThatIsStartingOrIsAboutToGoIsNotToldOf() {
    List<Pod> pods = List.of(pod("False", null), pod("False", SINCE.toString()));
    assertThat(LatePods.waiting(pods, SINCE.plusSeconds(60))).isEmpty();
  }

  private static Pod pod(String ready, String deletion) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("orders-nats-1")
        .withDeletionTimestamp(deletion)
        .endMetadata()
        .withNewSpec()
        .withNodeName("worker-7")
        .endSpec()
        .withNewStatus()
        .withPodIP("10.0.0.1")
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready)
        .withLastTransitionTime(SINCE.toString())
        .endCondition()
        .endStatus()
        .build();
  }
}
