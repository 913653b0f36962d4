package dev.natstoken.operator.reconciler;

import dev.natstoken.operator.desired.ClientAccess;
import dev.natstoken.operator.desired.ResourceWish;
import dev.natstoken.operator.desired.SecretAdditions;
import dev.natstoken.operator.desired.SecretForm;
import dev.natstoken.operator.kube.Reconciliation;
import dev.natstoken.operator.kube.Watches;
import dev.natstoken.operator.nats.token.Token;
import dev.natstoken.operator.observed.Certificates;
import dev.natstoken.operator.observed.Configurations;
import dev.natstoken.operator.observed.Expectation;
import dev.natstoken.operator.observed.LeafNodeSupport;
import dev.natstoken.operator.observed.OwnTls;
import dev.natstoken.operator.observed.ReachedBefore;
import dev.natstoken.operator.observed.Rollout;
import dev.natstoken.operator.observed.SecondServer;
import dev.natstoken.operator.observed.SeenServers;
import dev.natstoken.operator.proof.Prover;
import dev.natstoken.operator.rotation.PublishedServers;
import dev.natstoken.operator.rotation.SetView;
import dev.natstoken.operator.rotation.TokenState;
import dev.natstoken.operator.rotation.Wish;
import dev.natstoken.operator.secrets.BroughtSecrets;
import dev.natstoken.operator.secrets.TokenStore;
import dev.natstoken.operator.secrets.Tokens;
import dev.natstoken.operator.servers.Grounds;
import dev.natstoken.operator.servers.LiveSet;
import dev.natstoken.operator.servers.OwnConfigurations;
import dev.natstoken.operator.servers.RunningServers;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;

/** The first two steps of {@link OwnServersPass}, which write nothing: it reads, and it looks. */
final class OwnServersLook {

  private final Watches watches;
  private final Prover prover;
  private final Tokens tokens;

  OwnServersLook(Watches watches, Prover prover, Tokens tokens) {
    this.watches = watches;
    this.prover = prover;
    this.tokens = tokens;
  }

  /**
   * What the user wants and brought, and what the token Secret says.
   *
   * @param second whether a rotation of a single server has another beside it
   * @param live the StatefulSet, if there is one
   */
  record Given(
      Wish wish,
      SecondServer second,
      OwnTls tls,
      SecretForm form,
      TokenStore store,
      Optional<TokenState> stored,
      Optional<StatefulSet> live) {

    /** The token Secret of this state. */
    SecretAdditions secret(TokenState state) {
      return form.of(state, listed(state));
    }

    /** The servers that it sends clients to. */
    PublishedServers listed(TokenState state) {
      int existing = live.map(l -> l.getSpec().getReplicas()).orElse(0);
      return PublishedServers.of(state, wish.servers(state), existing);
    }
  }

  Given read(Reconciliation about) {
    LeafNodeSupport.requireAuthentication(about.spec(), about.owner().names().statefulSet());
    BroughtSecrets brought = new BroughtSecrets(about.resource(), watches.existingSecrets());
    Optional<Token> token = brought.token();
    Certificates certificates = brought.certificates(about.owner(), about.now());
    SecondServer second = SecondServer.of(about.spec(), about.owner(), certificates);
    Wish wish = ResourceWish.ofOwnServers(about.resource(), second.possible(), token);
    TokenStore store = new TokenStore(about, wish.brought());
    Optional<TokenState> stored = store.read();
    Optional<StatefulSet> live = LiveSet.find(about);
    live.ifPresent(set -> RunningServers.requireTakenUp(about, set));
    OwnTls tls =
        new OwnTls(
            certificates,
            live,
            RunningServers.of(about, live),
            store.authorities(),
            store.hasTls());
    ClientAccess access = tls.access(about.spec());
    SecretForm form = new SecretForm(about.owner(), about.spec(), access);
    return new Given(wish, second, tls, form, store, stored, live);
  }

  /** The servers before anything is written. */
  record Seen(SeenServers servers, Configurations configurations) {

    /** As the rules of a rotation look at them; empty if there is no StatefulSet. */
    Optional<SetView> view(Given given, TokenState state) {
      return given.live().map(set -> servers.view(set, state, configurations));
    }

    /** What is decided upon, with the StatefulSet as it is by now. */
    Grounds grounds(Reconciliation about, Given given, Optional<StatefulSet> live) {
      return new Grounds(about, given.wish().brought(), live, servers.pods());
    }
  }

  /** A pod above the number of servers is about to go, whoever put it there: nobody asks it. */
  Seen servers(Reconciliation about, Given given) {
    Configurations configurations = OwnConfigurations.read(about, given.live(), tokens);
    SeenServers unasked =
        SeenServers.unasked(
            about.own().servers(given.live()),
            about.now(),
            ReachedBefore.in(Optional.ofNullable(about.resource().getStatus())));
    SeenServers servers =
        given
            .stored()
            .map(state ->
                prover.prove(
                    unasked,
                    pod ->
                        given
                            .live()
                            .filter(set -> Rollout.ordinal(pod) < set.getSpec().getReplicas())
                            .map(set ->
                                Expectation.ofOwn(
                                    pod,
                                    given.tls().login(pod, about.owner(), set),
                                    state,
                                    configurations))))
            .orElse(unasked);
    return new Seen(servers, configurations);
  }
}
