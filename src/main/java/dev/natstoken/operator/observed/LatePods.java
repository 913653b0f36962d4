package dev.natstoken.operator.observed;

import dev.natstoken.operator.rotation.Server.Health;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Pods that are away for longer than a start takes, though no container is known to fail. */
public final class LatePods {

  private LatePods() {}

  /** The first of them, and where to look. */
  public static Optional<String> waiting(Collection<Pod> pods, Instant now) {
    return pods.stream()
        .filter(p -> Rollout.health(p, now) == Health.FAILING)
        .min(Comparator.comparingInt(Rollout::ordinal))
        .map(LatePods::sentence);
  }

  private static String sentence(Pod pod) {
    String name = pod.getMetadata().getName();
    String deadline = pod.getMetadata().getDeletionTimestamp();
    return deadline == null
        ? "Pod "
            + name
            + " has not been ready"
            + Rollout.lastChange(pod).map(since -> " since " + since).orElse("")
            + ". Check kubectl describe pod "
            + name
            + " and the pod's log"
        : "Pod "
            + name
            + " should have terminated by "
            + deadline
            + "; its node "
            + (pod.getSpec() == null ? "" : pod.getSpec().getNodeName() + " ")
            + "may be unreachable. Recover the node, or delete the Node object if the"
            + " machine is permanently shut down";
  }
}
