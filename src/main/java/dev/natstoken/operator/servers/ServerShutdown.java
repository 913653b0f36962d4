package dev.natstoken.operator.servers;

import dev.natstoken.operator.kube.Reconciliation;
import dev.natstoken.operator.observed.Configurations;
import dev.natstoken.operator.secrets.TokenStore;
import dev.natstoken.operator.secrets.Tokens;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Revokes a token by stopping the servers, when they cannot restart with a new one: {@link
 * VolumeGuard} rejects the spec, and the StatefulSet or ConfigMap they came from is gone.
 */
public final class ServerShutdown {

  private static final OptionalLong GRACE_SECONDS = OptionalLong.of(2);

  private ServerShutdown() {}

  /** Does nothing unless the token is revoked and the servers cannot be reconfigured. */
  public static void ifRevoked(
      Reconciliation about, Optional<StatefulSet> live, TokenStore store, Tokens tokens) {
    Configurations known = OwnConfigurations.read(about, live, tokens);
    boolean reconfigurable = live.flatMap(set -> VolumeGuard.natsConf(about, set)).isPresent();
    if (reconfigurable
        || !store
            .read()
            .map(s -> s.revokes() && known.knowsOtherThan(s.published()))
            .orElse(true)) {
      return;
    }
    Stream<Pod> orphans =
        about.own().adoptable(live).stream()
            .filter(pod -> pod.getMetadata().getOwnerReferences().isEmpty());
    List<Pod> pods =
        Stream.concat(about.own().servers(live).stream(), orphans)
            .filter(pod -> !pod.isMarkedForDeletion())
            .toList();
    if (!pods.isEmpty()) {
      Grounds.requireSecret(about, store);
      live.filter(set -> set.getSpec().getReplicas() > 0)
          .ifPresent(set ->
              about.applier().patchSeen(StatefulSet.class, set, "{\"replicas\":0}", () -> {}));
      pods.forEach(pod -> about.deleter().deletePod(pod, GRACE_SECONDS));
    }
  }
}
