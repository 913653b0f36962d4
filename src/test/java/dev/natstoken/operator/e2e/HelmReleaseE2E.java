package dev.natstoken.operator.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.TakesLong;
import dev.natstoken.operator.status.Conditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The operator's life as a Helm release, and servers in charts of users. Each test has releases of
 * its own, for its namespaces alone.
 */
@EndToEnd
@TakesLong
class HelmReleaseE2E {

  /** Helm waits this long only if it does not recognize the status of the resource. */
  private static final Duration HELM_TIMEOUT = Duration.ofMinutes(10);

  private static final String CHART_OF_A_USER = "src/test/resources/helm/orders";
  private static final String SAME_OWNER = "crds.enabled=false";

  private final KubernetesClient client = ClusterClient.open();

  /** It removes what earlier runs have left, and so has to be there first. */
  @BeforeAll
  static void installTheOperatorForAllNamespaces() {
    InstalledOperator.get();
  }

  @ParameterizedTest
  @ValueSource(strings = {"helm3", "helm4"})
  @FullSuite
  void noServerRestartsWhileReleasesAreUpgradedRolledBackRemovedAndInstalledAgain(String helm) {
    try (TestServers servers = new TestServers(client, RunNamespaces.create(client));
        TestServers neighbours = new TestServers(client, RunNamespaces.create(client));
        Release release = new Release(client, helm, servers.namespace());
        Release neighbour = new Release(client, helm, neighbours.namespace())) {
      release.apply("resync=1m");
      neighbour.apply(SAME_OWNER);
      servers.apply(Map.of("replicas", 2));
      neighbours.apply(Map.of());
      servers.awaitReady();
      neighbours.awaitReady();
      Set<String> pods = servers.podUids();
      String token = servers.token();

      release.apply("resync=2m", "podAnnotations.upgraded=yes");
      release.awaitReconciliation();
      assertUntouched(servers, pods, token);

      release.rollback();
      release.awaitReconciliation();
      assertUntouched(servers, pods, token);

      release.uninstall();
      assertUntouched(servers, pods, token);
      assertThat(servers.get().getMetadata().getDeletionTimestamp()).isNull();
      servers.assertServing(2);
      neighbours.apply(Map.of("limits", Map.of("maxPayload", 2048)));
      neighbours.awaitReady();
      neighbours.assertServing(1);

      release.apply("resync=1m");
      release.awaitReconciliation();
      servers.awaitReady();
      assertUntouched(servers, pods, token);
    }
  }

  private static void assertUntouched(TestServers servers, Set<String> pods, String token) {
    assertThat(servers.podUids()).isEqualTo(pods);
    assertThat(servers.token()).isEqualTo(token);
  }

  @Test
  @FullSuite
  void jvmOptionsOfTheValuesWinOverThoseOfTheImage() {
    try (Release release = new Release(client, "helm4", RunNamespaces.create(client))) {
      release.apply(SAME_OWNER, "jvmOptions={-XX:NewRatio=3,-XX:+PrintCommandLineFlags}");
      // Java may also say what it was asked for; the line that begins so has what it does.
      assertThat(release.log().lines().filter(line -> line.startsWith("-XX:")))
          .singleElement()
          .asString()
          .contains(" -XX:NewRatio=3 ");
    }
  }

  @Test
  void helm4WaitsForTheServersOfAChartAndFailsWhenTheyAreStalled() {
    try (TestServers servers = new TestServers(client, RunNamespaces.create(client));
        Release release = new Release(client, "helm4", servers.namespace())) {
      release.apply("stalledAfter=5s");

      install(servers, "spec.replicas=1");
      assertReady(servers, 1);

      install(servers, "spec.replicas=2");
      assertReady(servers, 2);
      Set<String> pods = servers.podUids();

      Instant start = Instant.now();
      assertThatThrownBy(() -> install(servers, "spec.token.existingSecret.name=absent"))
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("/orders not ready. status: Failed")
          .hasMessageContaining("Secret absent");
      assertThat(Duration.between(start, Instant.now())).isLessThan(HELM_TIMEOUT);
      servers.awaitStalled("ExistingSecretMissing");
      assertThat(servers.podUids()).isEqualTo(pods);

      install(servers, "spec.replicas=2");
      assertReady(servers, 2);
      assertThat(servers.podUids()).isEqualTo(pods);
    }
  }

  @Test
  @FullSuite
  void withoutTheRightToListSecretsTheTokenIsMadeChangedAndFollowedAllTheSame() {
    try (TestServers servers = new TestServers(client, RunNamespaces.create(client));
        Release release = new Release(client, "helm4", servers.namespace())) {
      release.apply("rbac.watchSecrets=false", "resync=5s");
      servers.apply(Map.of("replicas", 2, "rotation", Map.of("overlap", "1s")));
      servers.awaitReady();
      String first = servers.token();
      servers.requestRotation("1");
      servers.awaitReady(s -> s.token().generation() == 2 && s.rotation() == null);
      servers.assertServing(2);
      servers.assertRefused(first);

      servers.deleteSecret(TestServers.TOKEN_SECRET);
      servers.awaitReady(s -> s.token().generation() == 3);
      servers.assertServing(2);
    }
  }

  private static void install(TestServers servers, String... values) {
    List<String> command =
        new ArrayList<>(List.of("helm4", "upgrade", "--install", "orders", CHART_OF_A_USER));
    command.addAll(
        List.of(
            "--namespace",
            servers.namespace(),
            "--wait",
            "--timeout",
            HELM_TIMEOUT.toMinutes() + "m"));
    for (String value : values) {
      command.addAll(List.of("--set", value));
    }
    Commands.run(command.toArray(String[]::new));
  }

  private static void assertReady(TestServers servers, int replicas) {
    assertThat(Conditions.isTrue(servers.status().conditions(), Conditions.READY)).isTrue();
    assertThat(servers.status().observedGeneration())
        .isEqualTo(servers.get().getMetadata().getGeneration());
    assertThat(servers.status().readyReplicas()).isEqualTo(replicas);
  }
}
