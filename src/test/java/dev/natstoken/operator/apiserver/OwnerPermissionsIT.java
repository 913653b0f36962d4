package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.AsUser;
import dev.natstoken.operator.chart.Helm;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The chart's RBAC rules satisfy OwnerReferencesPermissionEnforcement, which OpenShift enables. The
 * plugin requires delete on an object whose owners change, and update on the finalizers of an owner
 * whose deletion is blocked.
 */
@Tag("api")
@ResourceLock(value = MonitoringCrds.LOCK, mode = ResourceAccessMode.READ)
class OwnerPermissionsIT {

  private static final String SERVICE_ACCOUNT = "tokens-nats-token-operator";
  private static final Map<String, ?> ENABLED = Map.of("enabled", true);

  private final KubernetesClient client = ApiServer.get().client();

  @Test
  void adoptsEveryKindWithTheChartsPermissions(@TempDir Path folder) throws IOException {
    MonitoringCrds.install(client);
    try (AccessNamespaces both = new AccessNamespaces()) {
      createRoles(both, folder.resolve("values.yaml"));
      both.startOperatorAs(SERVICE_ACCOUNT);
      both.owners()
          .apply(
              Map.of(
                  "replicas", 2,
                  "monitoring", Map.of("exporter", ENABLED, "podMonitor", ENABLED),
                  "allowedNamespaces", Map.of("names", List.of(both.clients().name()))));
      both.owners().awaitReady();
      both.ask();
      both.awaitCopy();
      TestNamespace.await("the version ConfigMap").until(() -> !both.versions().isEmpty());
      both.stopOperator();

      Map<String, List<OwnerReference>> before = owners(both);
      assertThat(before.values()).allSatisfy(owners -> assertThat(owners).hasSize(1));
      assertThat(objects(both).values())
          .extracting(HasMetadata::getKind)
          .containsOnly(
              "Secret",
              "ConfigMap",
              "Service",
              "StatefulSet",
              "PodDisruptionBudget",
              "NetworkPolicy",
              "PodMonitor");
      objects(both).values().forEach(this::orphan);

      both.startOperatorAs(SERVICE_ACCOUNT);
      TestNamespace.await("adoption")
          .untilAsserted(() ->
              assertThat(owners(both))
                  .as(() -> String.valueOf(both.owners().get().getStatus()))
                  .containsAllEntriesOf(before));
      both.owners().awaitReady();
    }
  }

  private void createRoles(AccessNamespaces both, Path values) throws IOException {
    Files.writeString(
        values, "watchNamespaces: [%s, %s]".formatted(both.owners().name(), both.clients().name()));
    Helm.FOUR.objects(values, both.owners().name()).stream()
        .filter(object -> object.getKind().startsWith("Role"))
        .forEach(object -> client.resource(object).create());
  }

  private void orphan(HasMetadata object) {
    AsUser.edit(
        client.resource(object),
        o -> {
          o.getMetadata().setOwnerReferences(List.of());
          return o;
        });
  }

  private static Map<String, HasMetadata> objects(AccessNamespaces both) {
    Map<String, HasMetadata> objects = new TreeMap<>(both.owners().objects());
    both.clients().objects().forEach((name, object) -> objects.put("access " + name, object));
    return objects;
  }

  private static Map<String, List<OwnerReference>> owners(AccessNamespaces both) {
    Map<String, List<OwnerReference>> owners = new TreeMap<>();
    objects(both).forEach((name, o) -> owners.put(name, o.getMetadata().getOwnerReferences()));
    return owners;
  }
}
