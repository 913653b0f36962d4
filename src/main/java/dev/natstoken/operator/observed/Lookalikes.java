package dev.natstoken.operator.observed;

import dev.natstoken.operator.desired.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What carries the labels of a resource and is none of its objects, in one sentence. Anybody may
 * make any number of these: it names the oldest three and says that there are others.
 */
public final class Lookalikes {

  private static final int MOST_NAMED = 3;

  private Lookalikes() {}

  /** Empty if there are none. */
  public static Optional<String> sentence(List<HasMetadata> lookalikes) {
    return named(lookalikes)
        .map(names ->
            "Ignoring objects that have the labels of this NatsTokenAuth but not the"
                + " expected owner and name: "
                + names
                + ". Remove the label "
                + Labels.INSTANCE
                + " or "
                + Labels.RESOURCE
                + " from each object, or delete it");
  }

  /** The same for pods that the selector of a StatefulSet of somebody else selects. */
  public static Optional<String> sentence(StatefulSet set, List<Pod> selected) {
    return named(selected)
        .map(names ->
            "Ignoring pods that StatefulSet "
                + set.getMetadata().getName()
                + " selects but does not control: "
                + names
                + ". Remove the selector labels from each pod, or delete it");
  }

  private static Optional<String> named(List<? extends HasMetadata> lookalikes) {
    String others = lookalikes.size() > MOST_NAMED ? " and others" : "";
    return lookalikes.stream()
        .sorted(
            Comparator.comparing((HasMetadata o) -> o.getMetadata().getCreationTimestamp())
                .thenComparing(o -> o.getKind() + o.getMetadata().getName()))
        .limit(MOST_NAMED)
        .map(o -> o.getKind() + " " + o.getMetadata().getName())
        .reduce((first, next) -> first + ", " + next)
        .map(names -> names + others);
  }
}
