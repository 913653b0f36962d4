package dev.natstoken.operator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.TakesLong;
import dev.natstoken.operator.api.NatsTokenAuthSpec;
import io.nats.client.Connection;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Provisioning, rotation and revocation with the default and the oldest nats-server. {@code
 * dev/test clusters} repeats this test on the oldest and the newest Kubernetes.
 */
@EndToEnd
@TakesLong
class TokenLifecycleE2E {

  private static final String SPEC =
      """
      replicas: 3
      version: %s
      rotation: {overlap: %s}
      limits: {lameDuckGracePeriod: 1s}
      jetstream: {fileStore: {pvc: {size: 64Mi, deletionPolicy: Delete}}}
      """;

  static List<String> versions() {
    return List.of(NatsTokenAuthSpec.DEFAULT_VERSION, System.getProperty("nats.oldest"));
  }

  @ParameterizedTest
  @MethodSource("versions")
  void provisionsRotatesAndRevokesWithoutLosingMessages(String version) throws Exception {
    try (TestServers servers = new TestServers(InstalledOperator.get())) {
      servers.apply(SPEC.formatted(version, "1h"));
      servers.awaitReady();
      servers.assertServing(3);
      try (StreamTraffic traffic = StreamTraffic.onDisk(servers)) {
        rotate(servers, version);
        revoke(servers);
        long before = traffic.acknowledged();
        Awaitility.await("publishing resumes").until(() -> traffic.acknowledged() > before);
        traffic.stop().assertNoneLostAndNoneTwice();
      }
    }
  }

  private static void rotate(TestServers servers, String version) throws Exception {
    String previous = servers.token();
    // This client keeps the overlap from ending early.
    try (Connection client = Login.connect(host(servers, 0), previous)) {
      assertThat(client.getServerInfo().getVersion()).isEqualTo(version);
      servers.requestRotation("1");
      servers.awaitStatus(s -> s.rotation() != null && s.rotation().phase().equals("Overlap"));
      assertThat(Login.isAccepted(host(servers, 0), previous)).as("previous token").isTrue();
      assertThat(Login.isAccepted(host(servers, 2), servers.token())).as("new token").isTrue();
    }
    servers.apply(SPEC.formatted(version, "0s"));
    servers.awaitReady(s -> s.token().generation() == 2 && s.rotation() == null);
    servers.assertServing(3);
    servers.assertRefused(previous);
  }

  private static void revoke(TestServers servers) {
    String revoked = servers.token();
    servers.deleteSecret(TestServers.TOKEN_SECRET);
    servers.awaitReady(s -> s.token().generation() == 3);
    servers.assertServing(3);
    servers.assertRefused(revoked);
  }

  private static String host(TestServers servers, int ordinal) {
    return TestServers.host(servers.pods().get(ordinal));
  }
}
