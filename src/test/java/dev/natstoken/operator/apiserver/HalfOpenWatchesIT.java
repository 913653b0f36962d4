package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.connection.ApiConnection;
import dev.natstoken.operator.faults.ApiCall;
import dev.natstoken.operator.faults.FaultyApiServer;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A watch whose connection is gone, while no packet says so, is silent like one without events. Of
 * another one bytes are lost on the way.
 */
@Tag("api")
class HalfOpenWatchesIT {

  /** Instead of the operator's own, for which a test would wait too long. */
  private static final Duration PING = Duration.ofSeconds(2);

  private final FaultyApiServer proxy = new FaultyApiServer(ApiServer.get().config());
  private final TestNamespace namespace = new TestNamespace();

  @AfterEach
  void close() {
    namespace.close();
    proxy.close();
  }

  @Test
  void aTokenThatWasDeletedMeanwhileEndsSoonAndNothingIsListedAnew() {
    noticesADeletionWithoutAList(() -> proxy.swallow(Fault.any()));
    TestNamespace.await("the end of all that are half open").until(() -> !proxy.hasSwallowed());
  }

  @Test
  @FullSuite
  void watchesOfWhichBytesWereLostBeginAnewWhereTheyWere() {
    noticesADeletionWithoutAList(() -> proxy.garble(Fault.any()));
  }

  private void noticesADeletionWithoutAList(Runnable fault) {
    namespace.startOperator(
        Map.of(),
        ApiConnection.client(
                ApiServer.operatorConfig(proxy.config())
                    .withWebsocketPingInterval(PING.toMillis())
                    .build())
            .build());
    namespace.apply(Map.of("replicas", 1));
    namespace.awaitReady();
    String former = uidOfTheSecret();
    int calls = proxy.calls().size();

    fault.run();
    namespace.object(Secret.class, TestNamespace.TOKEN_SECRET).delete();

    TestNamespace.await("another token Secret")
        .until(this::uidOfTheSecret, uid -> !List.of("", former).contains(uid));
    List<ApiCall> since = proxy.callsAfter(calls);
    assertThat(since).extracting(ApiCall::verb).contains("watch").doesNotContain("list");
  }

  private String uidOfTheSecret() {
    Secret secret = namespace.object(Secret.class, TestNamespace.TOKEN_SECRET).get();
    return secret == null ? "" : secret.getMetadata().getUid();
  }
}
