package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.FullSuite;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What docs/tasks/connect-clients.md advises for Reloader, with Reloader itself. */
@Tag("api")
@FullSuite
class ReloaderIT {

  private static final Path CLIENT = Path.of("docs/examples/consumer-deployment.yaml");
  private static final String PROBE = "probe";

  @TempDir private Path folder;

  @Test
  void itRestartsTheExampleOncePerTokenBesideTheServersAndInAnotherNamespace() {
    try (AccessNamespaces both = AccessNamespaces.serving(RotatingServers.spec(2, "1s"));
        ControllerProcess reloader = reloading(both)) {
      deploy(both.owners(), "greeter", RestartsIT.VERSION);
      deploy(both.clients(), "greeter", AccessNamespaces.VERSION);
      awaitThatItLooks(both.owners(), reloader);
      awaitThatItLooks(both.clients(), reloader);

      RotatingServers servers = new RotatingServers(both.owners());
      for (int restarts = 1; restarts <= 2; restarts++) {
        servers.request(Integer.toString(restarts));
        servers.awaitOnly(1 + restarts);
        for (TestNamespace namespace : List.of(both.owners(), both.clients())) {
          long expected = restarts;
          TestNamespace.await("a restart").until(() -> restarts(namespace, "greeter") >= expected);
          assertThat(restarts(namespace, "greeter")).isEqualTo(expected);
        }
      }
    }
  }

  private ControllerProcess reloading(AccessNamespaces both) {
    return new ControllerProcess(
        folder, "reloader", "--namespaces=" + both.owners().name() + "," + both.clients().name());
  }

  /** The example, restarted for this ConfigMap. */
  private static void deploy(TestNamespace namespace, String name, String map) {
    String yaml = ShownYaml.read(CLIENT).replace("reload: " + RestartsIT.VERSION, "reload: " + map);
    assertThat(yaml).contains("reload: " + map);
    Deployment deployment = Serialization.unmarshal(yaml, Deployment.class);
    deployment.getMetadata().setName(name);
    namespace.create(deployment);
  }

  /** Until then it takes what changes for what was there before. */
  private static void awaitThatItLooks(TestNamespace namespace, ControllerProcess reloader) {
    namespace.create(
        new ConfigMapBuilder().withNewMetadata().withName(PROBE).endMetadata().build());
    deploy(namespace, PROBE, PROBE);
    TestNamespace.await("Reloader")
        .failFast(reloader::assertAlive)
        .until(() -> {
          namespace.edit(
              ConfigMap.class,
              PROBE,
              map ->
                  new ConfigMapBuilder(map).addToData("a", UUID.randomUUID().toString()).build());
          return restarts(namespace, PROBE) > 0;
        });
  }

  private static long restarts(TestNamespace namespace, String deployment) {
    return namespace.object(Deployment.class, deployment).get().getMetadata().getGeneration() - 1;
  }
}
