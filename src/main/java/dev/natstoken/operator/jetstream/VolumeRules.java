package dev.natstoken.operator.jetstream;

import dev.natstoken.operator.outcome.Problem;
import dev.natstoken.operator.outcome.Reason;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether servers may start on existing volumes.
 *
 * <ol>
 *   <li>A volume has the topology in its annotation, or else that of the StatefulSet that uses it.
 *       A volume with neither is rejected.
 *   <li>Standalone and clustered stores do not mix: a cluster deletes the streams of a standalone
 *       store, and a standalone server does not load replicated streams.
 *   <li>A cluster keeps its domain and does not shrink. It grows only while it has a StatefulSet,
 *       so that empty servers join the existing ones instead of electing a leader of their own.
 *   <li>The volume with the lowest ordinal is annotated first, so it has the cluster's latest size.
 *       A volume beyond that size is left over from another cluster and has another Raft log.
 * </ol>
 */
public final class VolumeRules {

  /**
   * The volume of one server.
   *
   * @param claim name of the PersistentVolumeClaim
   * @param annotation value of {@link Topology#ANNOTATION}
   * @param usedBy topology of the StatefulSet, if that already has a replica with this ordinal
   */
  public record Volume(
      String claim, int ordinal, Optional<String> annotation, Optional<Topology> usedBy) {

    private boolean mayHoldData() {
      return usedBy.isPresent() || !annotation.equals(Optional.of(Topology.EMPTY));
    }

    private Optional<Topology> topology() {
      return annotation.flatMap(Topology::parse).or(() -> usedBy);
    }
  }

  private static final String RECREATE =
      " To keep the data, run kubectl delete --cascade=orphan on this NatsTokenAuth and create it again with ";

  private VolumeRules() {}

  /**
   * Returns why the desired topology must not start, or empty if it may.
   *
   * @param volumes those that the desired servers would mount, by ascending ordinal
   */
  public static Optional<Problem> check(Topology desired, List<Volume> volumes) {
    List<Volume> written = volumes.stream().filter(Volume::mayHoldData).toList();
    return written.stream()
        .flatMap(v -> check(desired, v, written.getFirst()).stream())
        .findFirst();
  }

  private static Optional<Problem> check(Topology desired, Volume volume, Volume first) {
    if (volume.topology().isEmpty()) {
      return Optional.of(unknown(volume));
    }
    Topology stored = volume.topology().get();
    if (volume.usedBy().isEmpty()
        && first.topology().filter(t -> volume.ordinal() >= t.replicas()).isPresent()) {
      return Optional.of(leftOver(volume, stored));
    }
    boolean mustMatch = volume.equals(first) && volume.usedBy().isEmpty();
    boolean compatible = mustMatch ? stored.equals(desired) : stored.canGrowTo(desired);
    return compatible ? Optional.empty() : Optional.of(mismatch(volume, stored, desired));
  }

  /**
   * The problem of an adopted StatefulSet that mounts this claim when the spec has no file store.
   */
  public static Problem fileStoreRemoved(String claim) {
    return problem(
        claim,
        "is mounted by the existing StatefulSet, but spec.jetstream.fileStore is not set."
            + RECREATE
            + "its previous spec. Alternatively, discard the data: delete the StatefulSet");
  }

  private static Problem unknown(Volume volume) {
    return problem(
        volume.claim(),
        "has no valid record of its JetStream topology. Set the annotation "
            + Topology.ANNOTATION
            + " on each claim to the settings that wrote the data (replicas=N or replicas=N,domain=NAME), or to "
            + Topology.EMPTY
            + " for an unused volume; a wrong value can destroy streams. Alternatively, discard the data: delete the claim");
  }

  private static Problem leftOver(Volume volume, Topology stored) {
    return problem(
        volume.claim(),
        "holds JetStream data of an earlier NATS cluster ("
            + stored
            + "), so no server is added. Take a snapshot if you need the data, then delete the claim");
  }

  private static Problem mismatch(Volume volume, Topology stored, Topology desired) {
    return problem(
        volume.claim(),
        "holds JetStream data written with "
            + stored
            + ", but the spec has "
            + desired
            + ", which could make streams unavailable or delete them."
            + RECREATE
            + stored
            + ". Alternatively, discard the data: delete "
            + (volume.usedBy().isPresent() ? "the StatefulSet and " : "")
            + "the claims of all servers");
  }

  private static Problem problem(String claim, String text) {
    return new Problem(Reason.IncompatibleVolume, "PersistentVolumeClaim " + claim + " " + text);
  }
}
