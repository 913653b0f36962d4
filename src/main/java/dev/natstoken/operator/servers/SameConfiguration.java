package dev.natstoken.operator.servers;

import dev.natstoken.operator.desired.ConfigurationMap;
import dev.natstoken.operator.desired.RoutesSecret;
import dev.natstoken.operator.kube.Reconciliation;
import dev.natstoken.operator.nats.config.ConfigDigest;
import dev.natstoken.operator.nats.config.NatsConfig;
import dev.natstoken.operator.nats.config.RoutesFile;
import dev.natstoken.operator.nats.token.Token;
import dev.natstoken.operator.observed.Configurations;
import dev.natstoken.operator.rotation.TokenState;
import dev.natstoken.operator.secrets.Tokens;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/**
 * The configuration that servers have, given to them for another token. All else in it stays, and
 * all that they have mounted.
 *
 * @param live their StatefulSet
 * @param known the configurations that there are
 */
public record SameConfiguration(
    Reconciliation about, Tokens tokens, StatefulSet live, Configurations known) {

  /**
   * Returns the set that has it for the published token, unless it has that already.
   *
   * @param remains whether any server lets in another token
   * @param first what comes before a write of the set; if it throws, the set is not written
   */
  public StatefulSet with(TokenState state, boolean remains, Runnable first) {
    Token token = state.published();
    String former = Configurations.digest(live.getSpec().getTemplate().getMetadata());
    if (known.letsIn(former, token)) {
      return remains
          ? LiveSet.leaveToTheOperator(about, live, first)
          : LiveSet.leaveToKubernetes(about, live, first);
    }
    StatefulSet left = LiveSet.leaveToTheOperator(about, live, first);
    RoutesFile routes = routes(natsConf(former));
    String natsConf =
        NatsConfig.withHash(
            natsConf(former), tokens.hashes(about.owner().uid(), known, about.spec()).get(token));
    NatsConfig.check(natsConf, routes, tokens.letsIn(token));
    String digest = ConfigDigest.of(natsConf, routes.text());
    about
        .applier()
        .apply(
            ConfigMap.class,
            ConfigurationMap.desired(about.owner(), natsConf, digest, state.targetGeneration()));
    return LiveSet.reconfigure(about, left, digest, first);
  }

  private String natsConf(String digest) {
    String name = about.owner().names().configMap(digest);
    return about
        .applier()
        .newest()
        .read(ConfigMap.class, name)
        .filter(about.owner()::controls)
        .map(map -> map.getData().get(ConfigurationMap.FILE))
        .orElseThrow(() -> new IllegalStateException("ConfigMap " + name + " does not exist"));
  }

  private RoutesFile routes(String natsConf) {
    String name = about.owner().names().routesSecret();
    return about
        .applier()
        .cachedOurs(Secret.class, name, about.owner()::controls)
        .flatMap(secret -> RoutesSecret.file(secret, natsConf))
        .orElseThrow(() -> new IllegalStateException("Secret " + name + " changed unexpectedly"));
  }
}
