package dev.natstoken.operator.servers;

import dev.natstoken.operator.desired.ConfigurationMap;
import dev.natstoken.operator.desired.FileStoreClaim;
import dev.natstoken.operator.jetstream.Topology;
import dev.natstoken.operator.jetstream.VolumeRules;
import dev.natstoken.operator.jetstream.VolumeRules.Volume;
import dev.natstoken.operator.kube.Reconciliation;
import dev.natstoken.operator.nats.config.ConfigDigest;
import dev.natstoken.operator.nats.config.NatsConfig;
import dev.natstoken.operator.observed.Configurations;
import dev.natstoken.operator.outcome.Problem;
import dev.natstoken.operator.outcome.ProblemException;
import dev.natstoken.operator.outcome.Reason;
import dev.natstoken.operator.outcome.TryAgainException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Enforces {@link VolumeRules} and records the topology on each claim. The claims are patched
 * because the volumeClaimTemplates of a StatefulSet cannot change.
 */
public final class VolumeGuard {

  private final Reconciliation about;
  private final Optional<Topology> desired;

  /** The StatefulSet, if it exists and mounts claims. */
  private final Optional<StatefulSet> live;

  public VolumeGuard(Reconciliation about, Optional<StatefulSet> live) {
    this.about = about;
    this.live = live.filter(set -> !set.getSpec().getVolumeClaimTemplates().isEmpty());
    this.desired =
        about
            .spec()
            .jetstreamIfAny()
            .filter(j -> j.claim().isPresent())
            .map(j ->
                new Topology(about.spec().replicasOrDefault(), Objects.toString(j.domain(), "")));
  }

  /**
   * Throws {@link ProblemException} unless the StatefulSet may be written as the spec describes it.
   * A new topology is recorded before any server uses it, so a crash leaves no outdated record.
   */
  public void requireCompatible() {
    if (desired.isEmpty() && live.isPresent()) {
      throw new ProblemException(VolumeRules.fileStoreRemoved(claimName(0)));
    }
    desired
        .filter(topology -> !isDeployed(topology))
        .flatMap(this::checkAndRecord)
        .ifPresent(problem -> {
          throw new ProblemException(problem);
        });
  }

  /** Annotates claims that are new or come from an earlier release. A failure is only reported. */
  public Optional<Problem> recordMissing() {
    return desired.filter(this::isDeployed).filter(this::lacksRecord).flatMap(this::checkAndRecord);
  }

  private boolean isDeployed(Topology topology) {
    return liveReplicas() == topology.replicas() && configured().equals(Optional.of(topology));
  }

  private boolean lacksRecord(Topology topology) {
    List<String> names = IntStream.range(0, topology.replicas()).mapToObj(this::claimName).toList();
    return about.own().claims().stream()
        .anyMatch(c -> names.contains(c.getMetadata().getName()) && !hasRecord(c, topology));
  }

  /** Returns API errors as problems too, because an exception would prevent a revocation. */
  private Optional<Problem> checkAndRecord(Topology topology) {
    try {
      SortedMap<Integer, PersistentVolumeClaim> claims = readClaims(topology.replicas());
      Optional<Problem> problem = VolumeRules.check(topology, volumes(topology, claims));
      if (problem.isEmpty()) {
        claims.values().stream()
            .filter(c -> !hasRecord(c, topology))
            .forEach(c -> annotate(c, topology));
      }
      // With deletionPolicy Delete, the claims of a deleted resource are about to be collected.
      boolean mayPass =
          live.isEmpty()
              && claims.values().stream()
                  .anyMatch(c -> !c.getMetadata().getOwnerReferences().isEmpty());
      return problem.map(p -> new Problem(p.reason(), p.message(), mayPass));
    } catch (ProblemException e) {
      return Optional.of(e.problem());
    } catch (KubernetesClientException e) {
      return Optional.of(
          new Problem(
              Reason.WriteRefused,
              "Cannot read or annotate the claims of StatefulSet "
                  + about.owner().names().statefulSet()
                  + (e.getCode() > 0 ? " (HTTP " + e.getCode() + ")" : "")
                  + ". Check the API server and its admission webhooks",
              true));
    }
  }

  /**
   * Bypasses the cache: a pod mounts its claim by name, whatever the claim's labels and owner. No
   * pod can start on a claim that is being deleted.
   */
  private SortedMap<Integer, PersistentVolumeClaim> readClaims(int replicas) {
    SortedMap<Integer, PersistentVolumeClaim> claims = new TreeMap<>();
    IntStream.range(0, replicas)
        .forEach(i ->
            about
                .applier()
                .newest()
                .read(PersistentVolumeClaim.class, claimName(i))
                .filter(claim -> !claim.isMarkedForDeletion())
                .ifPresent(claim -> claims.put(i, claim)));
    return claims;
  }

  /** Includes the claims that the StatefulSet controller is about to create. */
  private List<Volume> volumes(Topology topology, Map<Integer, PersistentVolumeClaim> claims) {
    // A deleted ConfigMap must remain repairable. The domain alone destroys no data.
    Topology running = configured().orElse(new Topology(liveReplicas(), topology.domain()));
    return IntStream.range(0, topology.replicas())
        .filter(i -> i < liveReplicas() || claims.containsKey(i))
        .mapToObj(i ->
            new Volume(
                claimName(i),
                i,
                Optional.ofNullable(claims.get(i)).flatMap(VolumeGuard::annotation),
                Optional.of(running).filter(_ -> i < liveReplicas())))
        .toList();
  }

  /** The topology of the StatefulSet. nats.conf decides the mode, since users can scale the set. */
  private Optional<Topology> configured() {
    return live.flatMap(set -> natsConf(about, set))
        .map(text ->
            new Topology(
                NatsConfig.isClustered(text) ? Math.max(2, liveReplicas()) : 1,
                NatsConfig.domainIn(text)));
  }

  /** The configuration in the pod template, if its ConfigMap exists and is ours. */
  static Optional<String> natsConf(Reconciliation about, StatefulSet set) {
    return Optional.of(Configurations.digest(set.getSpec().getTemplate().getMetadata()))
        .filter(ConfigDigest::is)
        .map(about.owner().names()::configMap)
        .flatMap(name ->
            about
                .applier()
                .cached(ConfigMap.class, name)
                .or(() -> about.applier().newest().read(ConfigMap.class, name)))
        .filter(about.owner()::controls)
        .map(ConfigMap::getData)
        .map(data -> data.get(ConfigurationMap.FILE));
  }

  private void annotate(PersistentVolumeClaim claim, Topology topology) {
    // A StatefulSet that only the cache still shows says nothing about this claim.
    if (live.filter(set -> !stillExists(set)).isPresent()) {
      throw new TryAgainException(
          "StatefulSet " + about.owner().names().statefulSet() + " was deleted; retrying");
    }
    about
        .applier()
        .patches()
        .merge(
            PersistentVolumeClaim.class,
            claim,
            "{\"metadata\":{\"uid\":\"%s\",\"annotations\":{\"%s\":\"%s\"}}}"
                .formatted(claim.getMetadata().getUid(), Topology.ANNOTATION, topology));
  }

  private boolean stillExists(StatefulSet set) {
    return about
        .applier()
        .newest()
        .read(StatefulSet.class, set.getMetadata().getName())
        .filter(current -> current.getMetadata().getUid().equals(set.getMetadata().getUid()))
        .isPresent();
  }

  private int liveReplicas() {
    return live.map(set -> set.getSpec().getReplicas()).orElse(0);
  }

  private String claimName(int ordinal) {
    return FileStoreClaim.name(about.owner().names(), ordinal);
  }

  private static boolean hasRecord(PersistentVolumeClaim claim, Topology topology) {
    return annotation(claim).equals(Optional.of(topology.toString()));
  }

  private static Optional<String> annotation(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getMetadata().getAnnotations())
        .map(all -> all.get(Topology.ANNOTATION));
  }
}
