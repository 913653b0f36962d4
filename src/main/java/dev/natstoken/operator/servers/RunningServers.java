package dev.natstoken.operator.servers;

import dev.natstoken.operator.kube.Reconciliation;
import dev.natstoken.operator.observed.Rollout;
import dev.natstoken.operator.outcome.TryAgainException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The pods of our servers. Those that their StatefulSet has yet to take up are servers, too. */
public final class RunningServers {

  private RunningServers() {}

  public static List<Pod> of(Reconciliation about, Optional<StatefulSet> live) {
    return Stream.of(about.own().servers(live), about.own().adoptable(live))
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Ends the pass while servers run that the set has yet to take up: without them the set would
   * look empty, and nothing would be spared in a roll.
   */
  public static void requireTakenUp(Reconciliation about, StatefulSet live) {
    about.own().adoptable(Optional.of(live)).stream()
        .filter(p -> p.getMetadata().getOwnerReferences().isEmpty())
        .filter(p -> Rollout.ordinal(p) < live.getSpec().getReplicas())
        .findFirst()
        .ifPresent(pod -> {
          throw new TryAgainException(
              "Waiting for StatefulSet "
                  + live.getMetadata().getName()
                  + " to adopt Pod "
                  + pod.getMetadata().getName());
        });
  }
}
