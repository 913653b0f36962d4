package dev.natstoken.operator.observed;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/** Pods from which nothing follows yet. */
public final class StartingPods {

  private StartingPods() {}

  /** Whether a pod is neither ready nor held up by anything that it tells of. */
  public static boolean isOnItsWay(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() == null
        && !Rollout.isReady(pod)
        && !FailingPods.reportsError(pod)
        && UnschedulablePods.waiting(List.of(pod)).isEmpty();
  }
}
