package dev.natstoken.operator.reconciler;

import dev.natstoken.operator.desired.Plan;
import dev.natstoken.operator.desired.ServerSet;
import dev.natstoken.operator.events.Remarks;
import dev.natstoken.operator.kube.ClaimGrowth;
import dev.natstoken.operator.kube.ClientPods;
import dev.natstoken.operator.kube.PodRefusals;
import dev.natstoken.operator.kube.Reconciliation;
import dev.natstoken.operator.kube.Watches;
import dev.natstoken.operator.observed.Configurations;
import dev.natstoken.operator.observed.FailingPods;
import dev.natstoken.operator.observed.FormerToken;
import dev.natstoken.operator.observed.Observation;
import dev.natstoken.operator.observed.Rollout;
import dev.natstoken.operator.observed.SeenServers;
import dev.natstoken.operator.observed.UnschedulablePods;
import dev.natstoken.operator.outcome.Problem;
import dev.natstoken.operator.outcome.ProblemException;
import dev.natstoken.operator.outcome.Proof;
import dev.natstoken.operator.proof.Prover;
import dev.natstoken.operator.reconciler.OwnServersLook.Given;
import dev.natstoken.operator.reconciler.OwnServersLook.Seen;
import dev.natstoken.operator.reconciler.OwnServersReport.Applied;
import dev.natstoken.operator.reconciler.OwnServersReport.Decided;
import dev.natstoken.operator.reconciler.OwnServersReport.Judged;
import dev.natstoken.operator.reconciler.revocation.RevocationPass;
import dev.natstoken.operator.rotation.Course;
import dev.natstoken.operator.rotation.Shape;
import dev.natstoken.operator.rotation.TokenState;
import dev.natstoken.operator.secrets.ComingRoutes;
import dev.natstoken.operator.secrets.RoutesResolver;
import dev.natstoken.operator.secrets.Tokens;
import dev.natstoken.operator.servers.Grounds;
import dev.natstoken.operator.servers.LiveSet;
import dev.natstoken.operator.servers.OwnConfigurations;
import dev.natstoken.operator.servers.OwnedObjects;
import dev.natstoken.operator.servers.ServerRemoval;
import dev.natstoken.operator.servers.ServerShutdown;
import dev.natstoken.operator.servers.SupersededConfigurations;
import dev.natstoken.operator.servers.VolumeGuard;
import dev.natstoken.operator.turns.RollTurns;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;

/**
 * The pass over servers of our own, in the same steps as {@link AttachedServersPass}:
 *
 * <ol>
 *   <li>Read what the user brought and what the token Secret says. What is not fit for use ends the
 *       pass here, but for what {@link RevocationPass} does. So does a volume that {@link
 *       VolumeGuard} rejects.
 *   <li>Look at the servers that there are, and prove the ready ones.
 *   <li>Decide: bring the token Secret to what follows from that, before anything uses it; then how
 *       the StatefulSet should be, and its configuration, checked by parsing it back.
 *   <li>Apply the objects, the StatefulSet as far as a rotation lets it go and while the {@link
 *       Grounds} hold, and ask claims that are to be larger to grow. Take away servers that may not
 *       wait for Kubernetes to do it.
 *   <li>Judge: when all servers are proved on the newest configuration, remove superseded ones, and
 *       make the StatefulSet anew if its claims outgrew it. Look whether the token Secret has to
 *       follow; if so, write it, and begin anew.
 * </ol>
 */
final class OwnServersPass {

  private final OwnServersLook look;
  private final RevocationPass revocation;
  private final OwnServersDecision decision;
  private final Prover prover;
  private final Tokens tokens;
  private final RoutesResolver routes;
  private final OwnedObjects objects;
  private final ClaimGrowth claimGrowth;
  private final Remarks remarks;
  private final RollTurns turns;

  /**
   * A pass that serves any number of resources.
   *
   * @param images where a spec names none
   */
  OwnServersPass(
      Watches watches,
      Prover prover,
      ClientPods clientPods,
      Tokens tokens,
      RoutesResolver routes,
      OwnedObjects objects,
      ClaimGrowth claimGrowth,
      Remarks remarks,
      RollTurns turns,
      Plan.DefaultImages images) {
    this.look = new OwnServersLook(watches, prover, tokens);
    this.revocation = new RevocationPass(watches, tokens);
    this.decision = new OwnServersDecision(prover, clientPods, tokens, turns, images);
    this.prover = prover;
    this.tokens = tokens;
    this.routes = routes;
    this.objects = objects;
    this.claimGrowth = claimGrowth;
    this.remarks = remarks;
    this.turns = turns;
  }

  /** Goes it; throws {@link ProblemException} where only the user can help. */
  Observation run(Reconciliation about) {
    try {
      return run(about, look.read(about));
    } catch (ProblemException e) {
      return revocation.run(about, e.problem()).orElseThrow(() -> e);
    }
  }

  private Observation run(Reconciliation about, Given given) {
    // The routes need nothing of the token.
    ComingRoutes coming = routes.start(about);
    try {
      requireCompatibleVolumes(about, given);
      Seen seen = look.servers(about, given);
      Decided decided = decision.decide(about, given, seen, coming);
      Applied applied = apply(about, given, seen, decided);
      Judged judged = judge(about, given, seen, decided, applied);
      return new OwnServersReport(about, given, seen, decided, applied, judged).observation(turns);
    } finally {
      coming.known().end();
    }
  }

  /** Runs while the routes Secret is repaired, which {@link RevocationPass} needs after a stall. */
  private void requireCompatibleVolumes(Reconciliation about, Given given) {
    try {
      new VolumeGuard(about, given.live()).requireCompatible();
    } catch (ProblemException e) {
      ServerShutdown.ifRevoked(about, given.live(), given.store(), tokens);
      throw e;
    }
  }

  private Applied apply(Reconciliation about, Given given, Seen seen, Decided decided) {
    Shape shape = decided.shape();
    Grounds grounds = seen.grounds(about, given, given.live());
    Runnable first = () -> grounds.requireForSet(given.store(), shape.onDelete());
    StatefulSet servers =
        decided
            .held()
            .map(live -> LiveSet.reshape(about, live, shape, first))
            .orElseGet(() ->
                objects.applyServers(
                    about,
                    decided.plan(),
                    shape,
                    decided.state().targetGeneration(),
                    given.live(),
                    first));
    Optional<Problem> removal =
        ServerRemoval.run(
            about,
            seen.servers(),
            servers,
            OwnConfigurations.read(about, Optional.of(servers), tokens),
            decided.state(),
            given.wish(),
            () -> seen.grounds(about, given, Optional.of(servers)).requireForPods(given.store()));
    Optional<Problem> unrecorded = new VolumeGuard(about, given.live()).recordMissing();
    OwnedObjects.Rest rest = objects.applyTheRest(about, decided.plan(), decided.version());
    Optional<Problem> growth = decided.claims().flatMap(c -> claimGrowth.grow(about.context(), c));
    return new Applied(servers, removal, rest, unrecorded.or(() -> growth));
  }

  private Judged judge(
      Reconciliation about, Given given, Seen seen, Decided decided, Applied applied) {
    SeenServers servers = seen.servers();
    int replicas = decided.servers(given.wish());
    Rollout rollout =
        decided.state().rotating()
            ? Rollout.of(applied.servers(), servers.pods(), replicas)
            : Rollout.toAll(applied.servers(), servers.pods(), replicas);
    Proof proof = prover.judge(servers, rollout);
    Grounds grounds = seen.grounds(about, given, Optional.of(applied.servers()));
    boolean settled =
        Course.settles(decided.state(), decided.waits(), rollout.settled() && proof.suffices());
    if (settled && decided.held().isEmpty()) {
      turns.rolled(about.resource());
      Runnable first = () -> grounds.requireForRemoval(given.store());
      ServerSet set = decided.plan().servers();
      SupersededConfigurations.remove(about, set.configMap(), first);
      decided.claims().ifPresent(c -> LiveSet.remake(about, applied.servers(), set, c, first));
    }
    Configurations after = OwnConfigurations.read(about, given.live(), tokens);
    TokenStep step =
        new TokenStep(
            about,
            tokens,
            given.wish(),
            after,
            state -> Optional.of(servers.view(applied.servers(), state, after, settled)));
    TokenState next = step.take(given.store(), given::secret, grounds);
    if (given.wish().isUnmet(given.stored(), next)) {
      remarks.requestUnmet(about.resource());
    }
    Optional<Problem> refusal =
        new PodRefusals(about.context().getClient())
            .of(applied.servers(), servers.pods(), about.now());
    return new Judged(
        rollout,
        proof,
        problem(about, applied, servers, refusal)
            .or(() -> given.store().refusal(given.secret(next))),
        refusal.map(Problem::message),
        next,
        !next.rotating() && step.wantsAnother(next),
        servers.view(applied.servers(), next, after, settled),
        FormerToken.of(servers, next, given.wish(), after));
  }

  private static Optional<Problem> problem(
      Reconciliation about, Applied applied, SeenServers servers, Optional<Problem> refusal) {
    return FailingPods.in(servers.pods(), about.now())
        .or(applied::removal)
        .or(() -> UnschedulablePods.in(servers.pods(), about.now(), "spec.pod"))
        .or(() -> refusal.filter(r -> !r.mayPass()))
        .or(applied.rest()::problem)
        .or(applied::claims);
  }
}
