package dev.natstoken.operator.observed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.outcome.Problem;
import dev.natstoken.operator.outcome.Reason;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailingPodsTest {

  private static final Instant SINCE = Instant.parse("2026-01-02T03:04:05Z");
  private static final Instant LATER = SINCE.plus(FailingPods.PATIENCE).plusSeconds(1);

  @ParameterizedTest
  @ValueSource(
      strings = {"ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "CrashLoopBackOff"})
  void aPodThatDoesNotStartIsAProblemThatNamesPodAndReason(String reason) {
    assertThat(problem(waiting("nats", reason)))
        .hasValueSatisfying(p -> {
          assertThat(p.reason()).isEqualTo(Reason.PodsFailing);
          assertThat(p.message()).contains("orders-nats-1", reason);
        });
  }

  @Test
  void whatMayPassWithinAMinuteIsToldAndIsNoProblemYet() {
    List<Pod> pods = List.of(waiting("nats", "ImagePullBackOff"));
    assertThat(FailingPods.in(pods, SINCE.plus(FailingPods.PATIENCE))).isEmpty();
    assertThat(FailingPods.waiting(pods))
        .hasValue(
            "Pod orders-nats-1 cannot start: ImagePullBackOff in container nats."
                + " Check spec.version and spec.image");
  }

  @Test
  void whyTheNodeCannotMakeAContainerIsPassedOn() {
    Pod pod =
        waiting("nats", "CreateContainerConfigError")
            .edit()
            .editStatus()
            .editFirstContainerStatus()
            .editState()
            .editWaiting()
            .withMessage("container has runAsNonRoot and image will run as root")
            .endWaiting()
            .endState()
            .endContainerStatus()
            .endStatus()
            .build();
    assertThat(problem(pod))
        .hasValueSatisfying(p -> assertThat(p.message()).contains("run as root", "spec.pod"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ContainerCreating", "PodInitializing", ""})
  void aPodThatIsStillStartingIsNoProblem(String reason) {
    assertThat(problem(waiting("nats", reason))).isEmpty();
    assertThat(FailingPods.waiting(List.of(waiting("nats", reason)))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ErrImagePull",
        "ImageInspectError",
        "RegistryUnavailable",
        "SignatureValidationFailed",
        "RunContainerError",
        "PostStartHookError"
      })
  void firstFailureIsReportedButDoesNotYetAffectARollout(String reason) {
    Pod pod = waiting("nats", reason);

    assertThat(FailingPods.waiting(List.of(pod)).orElseThrow()).contains("orders-nats-1", reason);
    assertThat(FailingPods.in(List.of(pod), SINCE)).isEmpty();
    assertThat(FailingPods.fails(pod)).isFalse();
    assertThat(problem(pod)).map(Problem::reason).hasValue(Reason.PodsFailing);
  }

  @Test
  void injectedInitContainerIsNamed() {
    Pod pod = waiting("nats", "PodInitializing");
    pod.getStatus()
        .setInitContainerStatuses(
            waiting("mesh-init", "ErrImagePull").getStatus().getContainerStatuses());

    assertThat(FailingPods.waiting(List.of(pod)).orElseThrow())
        .contains("mesh-init", "ErrImagePull")
        .doesNotContain("spec.version");
  }

  static Stream<Problem> failures() {
    return Stream.of("ImagePullBackOff", "CrashLoopBackOff", "CreateContainerConfigError")
        .map(reason -> problem(waiting("nats", reason)).orElseThrow());
  }

  @Test
  void anExporterThatDoesNotStartIsNotLookedForInTheImageOfTheServer() {
    for (String reason : List.of("ImagePullBackOff", "CrashLoopBackOff")) {
      assertThat(problem(waiting("exporter", reason)).orElseThrow().message())
          .contains(reason + " in container exporter")
          .doesNotContain("spec.version");
    }
  }

  @Test
  void serversOfSomebodyElseAreNotLookedForInTheSpec() {
    for (String reason :
        List.of("ImagePullBackOff", "CrashLoopBackOff", "CreateContainerConfigError")) {
      assertThat(FailingPods.inAttached(List.of(waiting("reloader", reason)), LATER))
          .hasValueSatisfying(
              p -> assertThat(p.message()).contains("container reloader").doesNotContain("spec."));
    }
  }

  @Test
  void aPodThatIsAboutToGoIsNoProblem() {
    Pod leaving =
        waiting("nats", "CrashLoopBackOff")
            .edit()
            .editMetadata()
            .withDeletionTimestamp("2026-01-02T03:04:05Z")
            .endMetadata()
            .build();
    assertThat(problem(leaving)).isEmpty();
  }

  private static Optional<Problem> problem(Pod pod) {
    return FailingPods.in(List.of(pod), LATER);
  }

  private static Pod waiting(String container, String reason) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("orders-nats-1")
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType("Ready")
        .withStatus("False")
        .withLastTransitionTime(SINCE.toString())
        .endCondition()
        .addNewContainerStatus()
        .withName(container)
        .withNewState()
        .withNewWaiting()
        .withReason(reason)
        .endWaiting()
        .endState()
        .endContainerStatus()
        .endStatus()
        .build();
  }
}
