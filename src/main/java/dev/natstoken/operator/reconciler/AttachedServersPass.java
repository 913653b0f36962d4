package dev.natstoken.operator.reconciler;

import dev.natstoken.operator.api.NatsTokenAuthStatus;
import dev.natstoken.operator.attached.AttachedConfiguration;
import dev.natstoken.operator.attached.AttachedRoll;
import dev.natstoken.operator.attached.AttachedServers;
import dev.natstoken.operator.attached.AttachedTls;
import dev.natstoken.operator.attached.RollHindrance;
import dev.natstoken.operator.desired.ResourceWish;
import dev.natstoken.operator.desired.SecretAdditions;
import dev.natstoken.operator.desired.SecretForm;
import dev.natstoken.operator.events.Remarks;
import dev.natstoken.operator.kube.Reconciliation;
import dev.natstoken.operator.kube.Watches;
import dev.natstoken.operator.nats.tls.Authorities;
import dev.natstoken.operator.observed.Configurations;
import dev.natstoken.operator.observed.Expectation;
import dev.natstoken.operator.observed.FailingPods;
import dev.natstoken.operator.observed.LatePods;
import dev.natstoken.operator.observed.Lookalikes;
import dev.natstoken.operator.observed.Observation;
import dev.natstoken.operator.observed.Progress;
import dev.natstoken.operator.observed.ReachedBefore;
import dev.natstoken.operator.observed.SeenServers;
import dev.natstoken.operator.observed.Stragglers;
import dev.natstoken.operator.observed.UnschedulablePods;
import dev.natstoken.operator.outcome.Problem;
import dev.natstoken.operator.outcome.ProblemException;
import dev.natstoken.operator.proof.Prover;
import dev.natstoken.operator.rotation.PublishedServers;
import dev.natstoken.operator.rotation.SetView;
import dev.natstoken.operator.rotation.TokenState;
import dev.natstoken.operator.rotation.Wish;
import dev.natstoken.operator.secrets.BroughtSecrets;
import dev.natstoken.operator.secrets.TokenStore;
import dev.natstoken.operator.secrets.TokenVersion;
import dev.natstoken.operator.secrets.Tokens;
import dev.natstoken.operator.servers.AttachedSet;
import dev.natstoken.operator.servers.AuthorizationBlock;
import dev.natstoken.operator.servers.Grounds;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pass over servers that somebody else runs, in the same steps as {@link OwnServersPass}:
 *
 * <ol>
 *   <li>Read what the user brought, the servers and their configuration, and what the token Secret
 *       says.
 *   <li>Look at the servers, and prove those that have the newest authorization block.
 *   <li>Decide: bring the token Secret to what follows from that. All servers have one
 *       configuration, so another token is published at once and there is no overlap. None is
 *       published while the servers would not follow: they do not replace themselves, something
 *       else decides who gets in, or a roll is under way.
 *   <li>Apply the ConfigMap with the authorization block. Unless something shows that the servers
 *       would not ask for this token, have the StatefulSet replace its pods. Nothing else of it is
 *       touched.
 *   <li>Judge: look whether the token Secret has to follow; if so, write it, and begin anew.
 * </ol>
 */
final class AttachedServersPass {

  private static final String NO_OVERLAP =
      "rotations have no overlap with spec.serverRef: each server rejects the"
          + " previous token as soon as it restarts";

  private final Watches watches;
  private final Prover prover;
  private final Tokens tokens;
  private final Remarks remarks;

  AttachedServersPass(Watches watches, Prover prover, Tokens tokens, Remarks remarks) {
    this.watches = watches;
    this.prover = prover;
    this.tokens = tokens;
    this.remarks = remarks;
  }

  /** Goes it; throws {@link ProblemException} where only the user can help. */
  Observation run(Reconciliation about) {
    Given given = read(about);
    Seen seen = look(about, given);
    TokenState state = decide(about, given, seen);
    AttachedRoll roll = apply(about, given, seen, state);
    Judged judged = judge(about, given, seen, state, roll);
    return report(about, given, seen, state, roll, judged);
  }

  /** What the user wants and brought, whose servers they are, and what the token Secret says. */
  private record Given(
      Wish wish,
      Authorities authorities,
      AttachedServers servers,
      AttachedConfiguration configuration,
      TokenStore store,
      Optional<TokenState> stored) {}

  private Given read(Reconciliation about) {
    AttachedServers servers = AttachedSet.read(about);
    remarks.lookalikes(
        about.resource(), Lookalikes.sentence(servers.set(), servers.strangers()), about.now());
    BroughtSecrets brought = new BroughtSecrets(about.resource(), watches.existingSecrets());
    Wish wish =
        ResourceWish.ofAttachedServers(about.resource(), servers.replicas(), brought.token());
    AttachedConfiguration configuration =
        AttachedConfiguration.of(
            servers.set(),
            about.owner().names().authorizationMap(),
            name -> about.applier().newest().read(ConfigMap.class, name));
    TokenStore store = new TokenStore(about, wish.brought());
    return new Given(wish, brought.authorities(), servers, configuration, store, store.read());
  }

  /** The servers before anything is written, and the token Secret for them. */
  private record Seen(SeenServers servers, Configurations configurations, SecretForm form) {

    /** As the rules of a rotation look at them. */
    SetView view(Given given, TokenState state) {
      return servers.view(given.servers().set(), state, configurations);
    }

    SecretAdditions secret(Given given, TokenState state) {
      return form.of(state, given.servers().forClients());
    }
  }

  private Seen look(Reconciliation about, Given given) {
    SeenServers unasked =
        SeenServers.unasked(
            given.servers().pods(),
            about.now(),
            ReachedBefore.in(Optional.ofNullable(about.resource().getStatus())));
    AttachedTls tls =
        new AttachedTls(
            prover.tls(unasked.ready()),
            Optional.ofNullable(about.resource().getStatus())
                .map(NatsTokenAuthStatus::endpoint)
                .map(endpoint -> endpoint.startsWith("tls://")),
            given.configuration().requiresTls(),
            given.authorities());
    Configurations configurations = configurations(about);
    SeenServers servers =
        given
            .stored()
            .map(state ->
                prover.prove(
                    unasked,
                    pod ->
                        Expectation.ofAttached(
                            pod, tls.login(pod, given.servers()), state, configurations)))
            .orElse(unasked);
    return new Seen(
        servers, configurations, new SecretForm(about.owner(), about.spec(), tls.access()));
  }

  private Configurations configurations(Reconciliation about) {
    return tokens.configurations(about.own().configurations(Set.of()), Set.of());
  }

  private TokenState decide(Reconciliation about, Given given, Seen seen) {
    return new TokenStep(
            about,
            tokens,
            given.wish(),
            seen.configurations(),
            state -> Optional.of(seen.view(given, state)))
        .take(given.store(), state -> seen.secret(given, state), grounds(about, given));
  }

  /** Servers that somebody else runs are read from the API server anyway. */
  private static Grounds grounds(Reconciliation about, Given given) {
    return new Grounds(about, given.wish().brought(), Optional.empty(), List.of());
  }

  private AttachedRoll apply(Reconciliation about, Given given, Seen seen, TokenState state) {
    Runnable first = () -> grounds(about, given).requireForAttached(given.store());
    String digest = AuthorizationBlock.write(about, tokens, seen.configurations(), state, first);
    Optional<Problem> wrong = given.configuration().problem();
    AttachedServers rolled =
        wrong.isPresent()
            ? given.servers()
            : AttachedSet.mark(about, given.servers(), digest, first);
    return AttachedRoll.of(rolled, seen.servers(), digest, wrong);
  }

  /**
   * What came of it.
   *
   * @param next what the token Secret says by now
   * @param due whether another token than that is
   * @param beside what is wrong with objects that no server needs
   */
  private record Judged(TokenState next, SetView view, boolean due, Optional<Problem> beside) {}

  private Judged judge(
      Reconciliation about, Given given, Seen seen, TokenState state, AttachedRoll roll) {
    Configurations after = configurations(about);
    SetView view = seen.servers().view(roll.servers().set(), state, after, roll.settled());
    TokenStep step = new TokenStep(about, tokens, given.wish(), after, _ -> Optional.of(view));
    TokenState next =
        step.take(given.store(), planned -> seen.secret(given, planned), grounds(about, given));
    if (given.wish().isUnmet(given.stored(), next)) {
      remarks.requestUnmet(about.resource());
    }
    boolean letIn = PublishedServers.ALL.letIn(view, state);
    Optional<Problem> beside =
        new TokenVersion(state, letIn)
            .follow(about)
            .or(() -> given.store().refusal(seen.secret(given, next)));
    return new Judged(next, view, step.wantsAnother(next), beside);
  }

  private static Observation report(
      Reconciliation about,
      Given given,
      Seen seen,
      TokenState state,
      AttachedRoll roll,
      Judged judged) {
    Progress progress =
        new Progress(
            judged.next(), given.wish(), judged.view(), Stragglers.UNKNOWN, false, about.now());
    return Observation.of(roll.servers().replicas(), roll.rollout().existing())
        .ready(roll.ready())
        .rolledOut(roll.complete())
        .proof(roll.proof())
        .problem(roll.problem(judged.due(), about.now()).or(judged::beside))
        .token(progress.token(about.owner()))
        .again(!judged.next().equals(state))
        .configDigest(roll.digest())
        .attached(roll.servers().report(seen.form().access()))
        .note(Optional.of(note(about, roll, given.configuration())))
        .build();
  }

  private static String note(
      Reconciliation about, AttachedRoll roll, AttachedConfiguration configuration) {
    return Stream.of(
            Optional.of(NO_OVERLAP),
            roll.hindrance().map(RollHindrance::note),
            configuration.note(),
            FailingPods.waitingInAttached(roll.servers().pods())
                .or(() -> UnschedulablePods.waiting(roll.servers().pods()))
                .or(() -> LatePods.waiting(roll.servers().pods(), about.now())))
        .flatMap(Optional::stream)
        .collect(Collectors.joining("; "));
  }
}
