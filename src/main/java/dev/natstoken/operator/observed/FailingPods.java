package dev.natstoken.operator.observed;

import dev.natstoken.operator.desired.ExporterContainer;
import dev.natstoken.operator.desired.ServerContainer;
import dev.natstoken.operator.outcome.Problem;
import dev.natstoken.operator.outcome.Reason;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Pods with a container that does not start, yet or for long: a registry that is busy for a moment
 * and a server that ended once look the same at first.
 */
public final class FailingPods {

  /** In it, kubelet pulls an image or starts a container for the third time. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Reasons for which a container waits and that seldom pass by themselves. */
  private static final Set<String> FAILING =
      Set.of(
          "ImagePullBackOff",
          "InvalidImageName",
          "ErrImageNeverPull",
          "CrashLoopBackOff",
          "CreateContainerConfigError",
          "CreateContainerError");

  /**
   * Waiting reasons of a normal start. Any other reason is reported, since runtimes add their own.
   */
  private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

  private static final Pattern IMAGE_ERROR = Pattern.compile("Image|Registry|Signature");

  private FailingPods() {}

  /** A pod of ours that has been failing for a while. */
  public static Optional<Problem> in(Collection<Pod> pods, Instant now) {
    return lasting(pods, now).map(f -> problem(f.sentence()));
  }

  /** The same of servers that somebody else runs: no field of ours says what they are. */
  public static Optional<Problem> inAttached(Collection<Pod> pods, Instant now) {
    return lasting(pods, now).map(f -> problem(f.sentenceOfAttached()));
  }

  /** A pod of ours as soon as it fails. */
  public static Optional<String> waiting(Collection<Pod> pods) {
    return failing(pods).findFirst().map(Failure::sentence);
  }

  /** The first error of a pod in attach mode, as soon as it occurs. */
  public static Optional<String> waitingInAttached(Collection<Pod> pods) {
    return failing(pods).findFirst().map(Failure::sentenceOfAttached);
  }

  /** Whether a rollout may skip or replace the pod. A single failed attempt is not enough. */
  static boolean fails(Pod pod) {
    return pod.getStatus() != null
        && pod.getStatus().getContainerStatuses().stream()
            .anyMatch(c -> FAILING.contains(waitingReason(c)));
  }

  static boolean reportsError(Pod pod) {
    return failure(pod).isPresent();
  }

  /** Whether a container of it runs or ever did; how one ended last is not kept of a pod. */
  static boolean hasRun(Pod pod) {
    return pod.getStatus() != null
        && pod.getStatus().getContainerStatuses().stream().anyMatch(FailingPods::hasRun);
  }

  private static boolean hasRun(ContainerStatus container) {
    ContainerState state = container.getState();
    boolean begun = state != null && (state.getRunning() != null || state.getTerminated() != null);
    return begun || (container.getRestartCount() != null && container.getRestartCount() > 0);
  }

  private static Problem problem(String sentence) {
    return new Problem(Reason.PodsFailing, sentence + ". Running servers keep their configuration");
  }

  private static Optional<Failure> lasting(Collection<Pod> pods, Instant now) {
    return failing(pods).filter(f -> Rollout.isAway(f.pod(), PATIENCE, now)).findFirst();
  }

  private static Stream<Failure> failing(Collection<Pod> pods) {
    return pods.stream()
        .filter(p -> p.getMetadata().getDeletionTimestamp() == null)
        .flatMap(p -> failure(p).stream());
  }

  private static Optional<Failure> failure(Pod pod) {
    if (pod.getStatus() == null) {
      return Optional.empty();
    }
    return Stream.concat(
            pod.getStatus().getInitContainerStatuses().stream(),
            pod.getStatus().getContainerStatuses().stream())
        .filter(c -> !STARTING.contains(waitingReason(c)))
        .findFirst()
        .map(c -> new Failure(pod, c));
  }

  private static String waitingReason(ContainerStatus container) {
    return Optional.ofNullable(container.getState())
        .map(ContainerState::getWaiting)
        .map(ContainerStateWaiting::getReason)
        .orElse("");
  }

  private record Failure(Pod pod, ContainerStatus container) {

    String sentence() {
      return switch (container.getName()) {
        case ServerContainer.NAME ->
            describe("Check spec.version and spec.image", "Check spec.pod and spec.image");
        case ExporterContainer.NAME ->
            describe(
                "Check the repository and version in spec.monitoring.exporter, or disable the exporter",
                "Check spec.monitoring.exporter");
        default ->
            describe(
                "Check the image of this injected container",
                "Check the webhook that injects this container");
      };
    }

    String sentenceOfAttached() {
      return describe("Check its image in the StatefulSet", "Check the StatefulSet");
    }

    private String describe(String forImage, String forContainer) {
      return "Pod %s cannot start: %s in container %s. %s"
          .formatted(
              pod.getMetadata().getName(),
              waiting().getReason(),
              container.getName(),
              advice(forImage, forContainer));
    }

    private String advice(String forImage, String forContainer) {
      if (waiting().getReason().startsWith("CrashLoop")) {
        return "See its log (kubectl logs --previous -c " + container.getName() + ")";
      } else if (IMAGE_ERROR.matcher(waiting().getReason()).find()) {
        return forImage;
      }
      return waiting().getMessage() == null
          ? forContainer
          : "The kubelet reports " + Problem.reported(waiting().getMessage()) + ". " + forContainer;
    }

    private ContainerStateWaiting waiting() {
      return container.getState().getWaiting();
    }
  }
}
