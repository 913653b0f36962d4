package dev.natstoken.operator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.FullSuite;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A mistake is told, harms no healthy server, and is healed by mending it and nothing else. */
@EndToEnd
class BadInputE2E {

  private final InstalledOperator operator = InstalledOperator.get();

  @Test
  void anImageThatDoesNotExistStopsTheRollAtTheFirstServer() {
    try (TestServers servers = healthy(3)) {
      String token = servers.token();
      servers.apply(Map.of("replicas", 3, "version", "2.15.999"));
      assertThat(servers.awaitStalled("PodsFailing").getMessage()).contains("spec.version");
      List<Pod> serving =
          servers.pods().stream()
              .filter(p -> p.getSpec().getContainers().get(0).getImage().contains(":2.15.2@"))
              .toList();
      assertThat(serving).hasSize(2);
      serving.forEach(p -> assertThat(Login.isAccepted(TestServers.host(p), token)).isTrue());

      servers.apply(Map.of("replicas", 3));
      servers.awaitReady();
      servers.assertServing(3);
    }
  }

  @Test
  @FullSuite
  void aQuotaThatAllowsTooFewPodsIsNamed() {
    try (TestServers servers = new TestServers(operator)) {
      var quota =
          new ResourceQuotaBuilder()
              .withNewMetadata()
              .withNamespace(servers.namespace())
              .withName("tight")
              .endMetadata()
              .withNewSpec()
              .addToHard("pods", new Quantity("1"))
              .endSpec()
              .build();
      operator.client().resource(quota).create();
      servers.apply(Map.of("replicas", 2));
      servers.awaitTold("exceeded quota: tight");

      operator.client().resource(quota).delete();
      servers.awaitReady();
      servers.assertServing(2);
    }
  }

  private TestServers healthy(int replicas) {
    TestServers servers = new TestServers(operator);
    servers.apply(Map.of("replicas", replicas));
    servers.awaitReady();
    return servers;
  }
}
