package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.AsUser;
import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.config.OperatorConfig;
import dev.natstoken.operator.connection.ApiConnection;
import dev.natstoken.operator.connection.FreshLease;
import dev.natstoken.operator.connection.ServerClock;
import dev.natstoken.operator.faults.FaultyApiServer;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All objects go back to what they were, with lower versions than were seen. Whoever leads loses
 * its lease meanwhile, and ends; whoever waits for that has to notice, before it leads with what it
 * has in its caches. It has an API server of its own.
 */
@Tag("api")
@FullSuite
class RestoredEtcdIT {

  /** So many at least are lost; a new API server has some of its own. */
  private static final int WRITES = 100;

  private static final String LEASE = "nats-token-operator";

  private final AtomicBoolean noticed = new AtomicBoolean();

  @Test
  void whoeverWaitsToLeadNoticesAndTheNextOneGoesOnFromWhatWasRestored() throws IOException {
    try (RestorableApiServer server = RestorableApiServer.installed();
        KubernetesClient client = server.client();
        FaultyApiServer proxy = new FaultyApiServer(server.config());
        TestNamespace namespace = new TestNamespace(client)) {
      namespace.startOperator(Map.of(), ApiServer.operatorClient(way(server, proxy)));
      namespace.apply(FaultSetup.OWN_GENERATED.spec(1, 0));
      namespace.awaitReady();
      String token = namespace.token();
      server.remember();
      AsUser.requestRotation(namespace.resource(), "2");
      namespace.awaitReady(r -> r.getStatus().token().generation() == 2);
      namespace.stopOperator();
      for (int write = 0; write < WRITES; write++) {
        namespace.putSecret("of-somebody-else", "written", "" + write);
      }
      holdTheLease(client, namespace.name());
      try (TestOperator _ = whoWaits(way(server, proxy), namespace.name())) {
        TestNamespace.await("it looks at the lease").until(() -> looksAtTheLease(proxy) > 1);
        server.restore();
        TestNamespace.await("it notices").untilTrue(noticed);
      }

      namespace.startOperator(Map.of(), ApiServer.operatorClient(way(server, proxy)));
      namespace.apply(FaultSetup.OWN_GENERATED.spec(1, 1));
      namespace.awaitReady(r -> r.getStatus().token().generation() == 1);
      assertThat(namespace.token()).isEqualTo(token);
    }
  }

  private static ConfigBuilder way(RestorableApiServer server, FaultyApiServer proxy) {
    return proxy.config().withOauthToken(server.config().getOauthToken());
  }

  /** As another operator does. */
  private static void holdTheLease(KubernetesClient client, String namespace) {
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
    client
        .resource(
            new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(LEASE)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity("another")
                .withLeaseDurationSeconds(3600)
                .withAcquireTime(now)
                .withRenewTime(now)
                .endSpec()
                .build())
        .create();
  }

  private static long looksAtTheLease(FaultyApiServer proxy) {
    return proxy.calls().stream().filter(c -> c.name().equals(LEASE)).count();
  }

  private TestOperator whoWaits(ConfigBuilder way, String namespace) {
    Map<String, String> settings =
        Map.of(
            "OPERATOR_NAMESPACE",
            namespace,
            "OPERATOR_WATCH_NAMESPACES",
            namespace,
            "OPERATOR_LEADER_ELECTION",
            "true");
    return new TestOperator(
        settings,
        ApiConnection.client(
                ApiServer.operatorConfig(way).build(),
                FreshLease.of(
                    OperatorConfig.from(settings),
                    Clock.systemUTC(),
                    System::nanoTime,
                    () -> noticed.set(true)),
                new ServerClock(Clock.systemUTC(), System::nanoTime))
            .build());
  }
}
