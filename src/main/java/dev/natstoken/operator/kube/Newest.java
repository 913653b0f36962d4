package dev.natstoken.operator.kube;

import dev.natstoken.operator.api.NatsTokenAuth;
import dev.natstoken.operator.desired.Owner;
import dev.natstoken.operator.outcome.TryAgainException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What the API server itself has in a namespace at this moment, whatever the caches show. */
public record Newest(KubernetesClient client, String namespace) {

  /** A pass waits for a list, unlike a cache that is filled. */
  static final long PATIENCE_SECONDS = 5;

  /** The object of this name. */
  public <T extends HasMetadata> Optional<T> read(Class<T> type, String name) {
    return WriteRefusal.told(() ->
        Optional.ofNullable(client.resources(type).inNamespace(namespace).withName(name).get()));
  }

  /** The same of a kind that the operator may list, and maybe not get. */
  <T extends HasMetadata> Optional<T> listed(Class<T> type, String name) {
    var named = client.resources(type).inNamespace(namespace).withField("metadata.name", name);
    return inPages(named, UnaryOperator.identity()).stream().findFirst();
  }

  /** The object as it is now, if it is the one that was seen and nothing but its status changed. */
  public <T extends HasMetadata> Optional<T> asSeen(Class<T> type, T seen) {
    return read(type, seen.getMetadata().getName()).filter(n -> hasGenerationOf(n, seen));
  }

  /** Some kinds have no generation, such as ConfigMap: their version stands in for it. */
  private static boolean hasGenerationOf(HasMetadata newest, HasMetadata seen) {
    return Objects.equals(newest.getMetadata().getUid(), seen.getMetadata().getUid())
        && (seen.getMetadata().getGeneration() == null
            ? Objects.equals(
                newest.getMetadata().getResourceVersion(), seen.getMetadata().getResourceVersion())
            : Objects.equals(
                newest.getMetadata().getGeneration(), seen.getMetadata().getGeneration()));
  }

  /**
   * Ends the pass if the resource is gone, or on its way, or another has its name by now. An object
   * would go with it as soon as it names it as its owner again.
   */
  public void requireOwner(Owner owner) {
    if (read(NatsTokenAuth.class, owner.name())
        .filter(r -> owner.uid().equals(r.getMetadata().getUid()))
        .filter(r -> !r.isMarkedForDeletion())
        .isEmpty()) {
      throw new TryAgainException("NatsTokenAuth " + owner.name() + " no longer exists; retrying");
    }
  }

  /** The pods that a selector selects. */
  public List<Pod> pods(LabelSelector selector) {
    return inPages(
        client.pods().inNamespace(namespace).withLabelSelector(selector), UnaryOperator.identity());
  }

  /** The pods with these labels. */
  public List<Pod> pods(Map<String, String> labels) {
    return inPages(
        client.pods().inNamespace(namespace).withLabels(labels), UnaryOperator.identity());
  }

  /** The ConfigMaps with these labels, without their content, which may be anything. */
  public List<ConfigMap> configMaps(Map<String, String> labels) {
    return inPages(client.configMaps().inNamespace(namespace).withLabels(labels), Outline::of);
  }

  /** Whoever may create such objects chooses how many there are, and how large they are. */
  private static <T extends HasMetadata> List<T> inPages(
      Listable<? extends KubernetesResourceList<T>> objects, UnaryOperator<T> kept) {
    List<T> all = new ArrayList<>();
    KubernetesResourceList<T> page = null;
    do {
      ListOptions next =
          new ListOptionsBuilder()
              .withLimit(Watches.PAGE)
              .withContinue(page == null ? null : page.getMetadata().getContinue())
              .withTimeoutSeconds(PATIENCE_SECONDS)
              .build();
      page = WriteRefusal.told(() -> objects.list(next));
      page.getItems().forEach(object -> all.add(kept.apply(object)));
    } while (hasMore(page));
    return all;
  }

  /** Whether there is more than this page, which may have less than was asked for. */
  static boolean hasMore(KubernetesResourceList<?> page) {
    String next = page.getMetadata().getContinue();
    return next != null && !next.isEmpty();
  }
}
