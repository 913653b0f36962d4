package dev.natstoken.operator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.SecretText;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.nats.client.Connection;
import io.nats.client.PublishOptions;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Upgrades real builds of earlier releases with Helm. Each test replaces the cluster's CRDs, so
 * these tests cannot run together with other end-to-end tests.
 */
@Tag("upgrade")
@FullSuite
@Isolated
@Execution(ExecutionMode.SAME_THREAD)
class ReleaseUpgradeE2E {

  private static final String CHART = "helm/nats-token-operator";
  private static final String STREAM = "ORDERS";
  private static final int MESSAGES = 50;

  private final KubernetesClient client = ClusterClient.open();
  private final String operatorNamespace = RunNamespaces.create(client);
  private final String accessNamespace = RunNamespaces.create(client);

  /** Three servers that are in the overlap of a rotation during the upgrade. */
  private final TestServers rotating = new TestServers(client, RunNamespaces.create(client));

  /** One server without a rotation, where nothing would defer an unwanted restart. */
  private final TestServers single = new TestServers(client, RunNamespaces.create(client));

  private String previousToken;
  private String newToken;
  private String singleToken;

  @AfterEach
  void uninstall() {
    try (client) {
      Release.removeAll();
      RunNamespaces.removeAll(client);
    }
  }

  @Test
  void upgradeFromA4be963KeepsTokensAndMessagesAndRestartsAllServers() throws Exception {
    install("a4be963");
    storeMessagesAndStartRotation();
    Set<String> before = containers(rotating, single);

    upgrade();
    finishRotation();

    Awaitility.await("all servers restarted")
        .untilAsserted(() ->
            assertThat(containers(rotating, single))
                .hasSize(4)
                .doesNotContainAnyElementsOf(before));
    assertTokensAndMessagesSurvived();
  }

  @Test
  void upgradeFrom633cafdbKeepsTokensMessagesAndAccessAndRestartsNoServer() throws Exception {
    install("633cafdb");
    storeMessagesAndStartRotation();
    createAccess();
    awaitCopy(newToken);
    Secret copy = copy();
    Set<String> before = containers(rotating, single);
    Set<String> updated =
        containers(pods(rotating, single).filter(pod -> !accepts(pod, previousToken)));

    upgrade();

    assertThat(containers(rotating, single)).hasSize(4).isEqualTo(before);
    assertThat(copy().getData()).containsAllEntriesOf(copy.getData());

    finishRotation();

    assertTokensAndMessagesSurvived();
    assertThat(containers(rotating, single))
        .as("the rotation restarts only servers that had the previous token")
        .containsAll(updated);
    // The new operator must also keep the copy up to date.
    rotating.deleteSecret(TestServers.TOKEN_SECRET);
    rotating.awaitStatus(status -> status.token().generation() == 3);
    awaitCopy(rotating.token());
    assertThat(copy().getMetadata().getUid()).isEqualTo(copy.getMetadata().getUid());
  }

  private void install(String commit) {
    String sources = Commands.run("dev/released-image", commit).lines().toList().getLast();
    Release.removeAll();
    for (String name : List.of("natstokenaccesses.natstoken.dev", "natstokenauths.natstoken.dev")) {
      var crd = client.apiextensions().v1().customResourceDefinitions().withName(name);
      crd.delete();
      Awaitility.await("deletion of " + name).until(() -> crd.get() == null);
    }
    helm(
        List.of("install", Release.NAME, sources + "/" + CHART),
        List.of(
            "--set=image.repository=localhost/nats-token-operator,image.tag=released-" + commit,
            "--set="
                + Release.watching(
                    List.of(rotating.namespace(), single.namespace(), accessNamespace))));
  }

  private void storeMessagesAndStartRotation() throws Exception {
    String spec =
        """
        replicas: %d
        rotation: {overlap: 1h}
        jetstream: {fileStore: {pvc: {size: 64Mi}}}
        """;
    rotating.apply(spec.formatted(3));
    single.apply(spec.formatted(1));
    storeMessages(single);
    storeMessages(rotating);
    singleToken = single.token();
    previousToken = rotating.token();
    rotating.requestRotation("before-upgrade");
    awaitOverlap();
    newToken = rotating.token();
    assertThat(newToken).isNotEqualTo(previousToken);
  }

  /** Returns when the new operator has reconciled both resources and both tokens still work. */
  private void upgrade() {
    var operators = client.pods().inNamespace(operatorNamespace);
    String released = operators.list().getItems().getFirst().getMetadata().getName();
    helm(List.of("upgrade", Release.NAME, CHART, "--reset-then-reuse-values"), Release.image());
    Awaitility.await("the released operator stopped")
        .until(() -> operators.withName(released).get() == null);
    // This change affects no server, but the new operator has to report its generation.
    patch(rotating, Map.of("rotation", Map.of("overlap", "2h")));
    patch(single, Map.of("rotation", Map.of("overlap", "2h")));
    single.awaitReady();
    awaitOverlap();
    assertThat(rotating.token()).isEqualTo(newToken);
    assertThat(rotating.pods())
        .anyMatch(pod -> accepts(pod, previousToken))
        .anyMatch(pod -> accepts(pod, newToken));
  }

  private void awaitOverlap() {
    rotating.awaitReady(
        status -> status.rotation() != null && status.rotation().phase().equals("Overlap"));
  }

  private void finishRotation() {
    patch(rotating, Map.of("rotation", Map.of("overlap", "1s")));
    rotating.awaitReady(status -> status.rotation() == null);
  }

  private void assertTokensAndMessagesSurvived() throws Exception {
    assertMessages(rotating);
    assertMessages(single);
    assertThat(rotating.token()).isEqualTo(newToken);
    assertThat(rotating.tokenGeneration()).isEqualTo(2);
    assertThat(single.token()).isEqualTo(singleToken);
    rotating.assertServing(3);
    rotating.assertRefused(previousToken);
    single.assertServing(1);
  }

  private static void storeMessages(TestServers servers) throws Exception {
    servers.awaitReady();
    var stream =
        StreamConfiguration.builder()
            .name(STREAM)
            .subjects("orders")
            .storageType(StorageType.File)
            .replicas(servers.pods().size())
            .build();
    try (Connection connection = Login.connect(servers.serviceAddress(), servers.token())) {
      withLeader(() -> connection.jetStreamManagement().addStream(stream));
      for (int i = 1; i <= MESSAGES; i++) {
        String text = "order-" + i;
        var once = PublishOptions.builder().messageId(text).build();
        withLeader(() -> connection.jetStream().publish("orders", text.getBytes(UTF_8), once));
      }
    }
  }

  private static void assertMessages(TestServers servers) throws Exception {
    servers.awaitReady();
    try (Connection connection = Login.connect(servers.serviceAddress(), servers.token())) {
      for (int i = 1; i <= MESSAGES; i++) {
        int sequence = i;
        var message =
            withLeader(() -> connection.jetStreamManagement().getMessage(STREAM, sequence));
        assertThat(message.getData()).asString(UTF_8).isEqualTo("order-" + i);
      }
    }
  }

  /** JetStream rejects or ignores requests while it elects a leader. */
  private static <T> T withLeader(Callable<T> request) {
    return Awaitility.await("a response from JetStream")
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .until(request, Objects::nonNull);
  }

  private void createAccess() {
    patch(rotating, Map.of("allowedNamespaces", Map.of("names", List.of(accessNamespace))));
    String access =
        """
        apiVersion: natstoken.dev/v1alpha1
        kind: NatsTokenAccess
        metadata: {name: orders}
        spec: {authRef: {namespace: %s, name: orders}, secretName: copy}
        """
            .formatted(rotating.namespace());
    client.resource(access).inNamespace(accessNamespace).create();
  }

  private Secret copy() {
    return client.secrets().inNamespace(accessNamespace).withName("copy").get();
  }

  private void awaitCopy(String token) {
    Awaitility.await("the token in the Secret of the NatsTokenAccess")
        .until(() -> copy() != null && SecretText.of(copy(), "token").equals(token));
  }

  private void patch(TestServers servers, Map<String, ?> spec) {
    client
        .resource(servers.get())
        .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(Map.of("spec", spec)));
  }

  private void helm(List<String> action, List<String> values) {
    Commands.run(
        Stream.of(
                List.of("helm"),
                action,
                values,
                List.of("--namespace", operatorNamespace, "--wait"))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }

  private static boolean accepts(Pod pod, String token) {
    return Login.isAccepted(TestServers.host(pod), token);
  }

  private static Stream<Pod> pods(TestServers... servers) {
    return Stream.of(servers).flatMap(each -> each.pods().stream());
  }

  private static Set<String> containers(TestServers... servers) {
    return containers(pods(servers));
  }

  /** The IDs of the ready containers. Unlike a pod's UID, they change at every kind of restart. */
  private static Set<String> containers(Stream<Pod> pods) {
    return pods.filter(pod -> !pod.isMarkedForDeletion())
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .filter(ContainerStatus::getReady)
        .map(ContainerStatus::getContainerID)
        .collect(Collectors.toSet());
  }
}
