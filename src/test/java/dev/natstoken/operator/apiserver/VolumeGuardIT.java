package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.AsUser;
import dev.natstoken.operator.desired.Labels;
import dev.natstoken.operator.forged.Forged;
import dev.natstoken.operator.jetstream.Topology;
import dev.natstoken.operator.nats.probe.Logins;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No server starts on a volume from another JetStream topology, and revocation still works. */
@Tag("api")
class VolumeGuardIT {

  private static final String SET = "orders-nats";
  private static final String POD = "orders-nats-0";

  @Test
  void claimInUseIsRecordedWithoutRestartAndReusedOnlyWithItsTopology() {
    try (TestNamespace namespace = TestNamespace.serving(spec(1))) {
      Map<String, String> pods = namespace.podUids();
      createClaim(namespace, 0, Labels.of("orders"), Map.of());
      namespace.awaitUntil(
          "the record", _ -> "replicas=1,domain=hub".equals(recorded(namespace, 0)));
      assertThat(namespace.podUids()).isEqualTo(pods);

      recreate(namespace, spec(3), () -> namespace.collectGarbage(Set.of()));
      assertStalled(
          namespace, "data-orders-nats-0 holds JetStream data written with replicas=1,domain=hub");
      assertThat(set(namespace).get()).isNull();

      recreate(namespace, spec(1), () -> orphanAll(namespace));
      namespace.awaitReady();
    }
  }

  /** The claim has no labels, so no cache shows it. */
  @Test
  void retainedClaimWithoutRecordStallsWithoutWritesUntilAnnotated() {
    try (TestNamespace namespace = new TestNamespace()) {
      createClaim(namespace, 0, Map.of(), Map.of());
      namespace.startOperator();
      namespace.apply(spec(1));
      assertStalled(namespace, "data-orders-nats-0 has no valid record");
      TestNamespace.await("the Event")
          .until(() -> namespace.operatorWrites().contains("create events"));
      List<String> writes = namespace.operatorWrites();
      namespace.operator().awaitReconciliations(1);
      assertThat(namespace.operatorWrites()).isEqualTo(writes);
      assertThat(set(namespace).get()).isNull();

      AsUser.edit(
          claim(namespace, 0),
          c ->
              c.edit()
                  .editMetadata()
                  .addToAnnotations(Topology.ANNOTATION, "empty")
                  .endMetadata()
                  .build());
      namespace.awaitReady();
      assertThat(recorded(namespace, 0)).isEqualTo("replicas=1,domain=hub");
    }
  }

  @Test
  void leftoverClaimBlocksScaleOutButNotRevocation() throws IOException {
    try (TestNamespace namespace = TestNamespace.serving(spec(2))) {
      createClaim(namespace, 0, Labels.of("orders"), Map.of());
      createClaim(
          namespace,
          2,
          Labels.ofUnowned("orders"),
          Map.of(Topology.ANNOTATION, "replicas=3,domain=hub"));
      namespace.apply(spec(3));
      assertStalled(namespace, "data-orders-nats-2 holds JetStream data of an earlier");
      assertRevocationWorks(namespace);
      assertThat(set(namespace).get().getSpec().getReplicas()).isEqualTo(2);

      claim(namespace, 2).delete();
      namespace.awaitUntil("scale-out", _ -> set(namespace).get().getSpec().getReplicas() == 3);
      assertThat(recorded(namespace, 0)).isEqualTo("replicas=3,domain=hub");
    }
  }

  @Test
  void adoptedStandaloneServerStaysStandaloneThroughRevocation() throws IOException {
    try (TestNamespace namespace = TestNamespace.serving(spec(1))) {
      Map<String, String> pods = namespace.podUids();
      recreate(
          namespace,
          Map.of("replicas", 3),
          () -> {
            orphanAll(namespace);
            createClaim(namespace, 0, Labels.of("orders"), Map.of());
          });
      assertStalled(namespace, "spec.jetstream.fileStore is not set");
      recreate(namespace, spec(3), () -> orphanAll(namespace));
      assertStalled(
          namespace, "data-orders-nats-0 holds JetStream data written with replicas=1,domain=hub");
      assertThat(namespace.podUids()).isEqualTo(pods);

      assertRevocationWorks(namespace);
      assertThat(set(namespace).get().getSpec().getReplicas()).isEqualTo(1);
      assertThat(namespace.objects().values())
          .filteredOn(ConfigMap.class::isInstance)
          .isNotEmpty()
          .noneMatch(map -> ((ConfigMap) map).getData().toString().contains("include"));

      recreate(namespace, spec(1), () -> orphanAll(namespace));
      namespace.awaitReady();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void revocationStopsServersThatLostTheirStatefulSetOrConfigMap(boolean statefulSet) {
    try (TestNamespace namespace = TestNamespace.serving(spec(1))) {
      String configMap = namespace.configMap().getMetadata().getName();
      createClaim(namespace, 0, Labels.of("orders"), Map.of());
      recreate(
          namespace,
          spec(3),
          () -> {
            orphanAll(namespace);
            if (statefulSet) {
              set(namespace).delete();
              orphan(namespace.object(Pod.class, POD).get());
            } else {
              namespace.object(ConfigMap.class, configMap).delete();
            }
          });
      assertStalled(namespace, "data-orders-nats-0");
      assertThat(namespace.podUids()).containsKey(POD);
      namespace.object(Secret.class, TestNamespace.TOKEN_SECRET).delete();
      TestNamespace.await("no server").until(() -> namespace.podUids().isEmpty());
      if (!statefulSet) {
        assertThat(set(namespace).get().getSpec().getReplicas()).isZero();
      }
    }
  }

  private static void assertRevocationWorks(TestNamespace namespace) throws IOException {
    String revoked = namespace.token();
    Map<String, String> before = namespace.podUids();
    namespace.object(Secret.class, TestNamespace.TOKEN_SECRET).delete();
    namespace.awaitUntil(
        "all pods are replaced",
        _ -> {
          Map<String, String> pods = namespace.podUids();
          return pods.size() == before.size()
              && Collections.disjoint(pods.values(), before.values());
        });
    for (String pod : before.keySet()) {
      String address = namespace.servers().address(pod);
      assertThat(Logins.isAccepted(address, 4222, Optional.of(revoked))).isFalse();
      assertThat(Logins.isAccepted(address, 4222, Optional.of(namespace.token()))).isTrue();
    }
  }

  private static void assertStalled(TestNamespace namespace, String message) {
    assertThat(namespace.awaitStalled("IncompatibleVolume").getMessage()).contains(message);
  }

  private static void recreate(
      TestNamespace namespace, Map<String, ?> spec, Runnable afterDeletion) {
    namespace.stopOperator();
    namespace.resource().delete();
    afterDeletion.run();
    namespace.apply(spec);
    namespace.startOperator();
  }

  private static void orphanAll(TestNamespace namespace) {
    namespace.objects().values().forEach(VolumeGuardIT::orphan);
  }

  private static void orphan(HasMetadata object) {
    AsUser.edit(
        ApiServer.get().client().resource(object),
        o -> {
          o.getMetadata().setOwnerReferences(List.of());
          return o;
        });
  }

  private static void createClaim(
      TestNamespace namespace,
      int ordinal,
      Map<String, String> labels,
      Map<String, String> annotations) {
    PersistentVolumeClaim claim = Forged.claim("data-orders-nats-" + ordinal, "1Gi");
    claim.getMetadata().setLabels(labels);
    claim.getMetadata().setAnnotations(annotations);
    namespace.create(claim);
  }

  static String recorded(TestNamespace namespace, int ordinal) {
    return claim(namespace, ordinal).get().getMetadata().getAnnotations().get(Topology.ANNOTATION);
  }

  private static Resource<PersistentVolumeClaim> claim(TestNamespace namespace, int ordinal) {
    return namespace.object(PersistentVolumeClaim.class, "data-orders-nats-" + ordinal);
  }

  private static Resource<StatefulSet> set(TestNamespace namespace) {
    return namespace.object(StatefulSet.class, SET);
  }

  private static Map<String, ?> spec(int replicas) {
    return Map.of(
        "replicas",
        replicas,
        "jetstream",
        Map.of("domain", "hub", "fileStore", Map.of("pvc", Map.of("size", "1Gi"))));
  }
}
