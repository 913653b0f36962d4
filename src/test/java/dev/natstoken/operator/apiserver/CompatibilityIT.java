package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import dev.natstoken.operator.AsUser;
import dev.natstoken.operator.Reported;
import dev.natstoken.operator.compatibility.Baseline;
import dev.natstoken.operator.compatibility.Build;
import dev.natstoken.operator.compatibility.Documents;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Compares what the operator and its chart produce with a release. See
 * src/test/resources/compatibility/README.md.
 */
@Tag("api")
class CompatibilityIT {

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  private final KubernetesClient client = ApiServer.get().client();
  private final Build build = Build.EXAMINED;

  @Test
  void releasedResourcesAreAccepted() throws IOException {
    Path file = Baseline.file("valid-resources.yaml");
    if (Baseline.RECORDING) {
      List<JsonNode> valid = new ArrayList<>(build.documents("src/test/resources/valid"));
      valid.addAll(build.documents("docs/examples"));
      valid.removeIf(object -> !object.path("kind").asText().startsWith("NatsToken"));
      Documents.write(file, valid);
    }
    try (TestNamespace namespace = new TestNamespace()) {
      assertThat(Documents.read(file))
          .isNotEmpty()
          .allSatisfy(resource -> {
            resource.withObject("/metadata").put("namespace", namespace.name());
            var untyped =
                Serialization.unmarshal(resource.toString(), GenericKubernetesResource.class);
            assertThatCode(() ->
                    client.resource(untyped).dryRun().fieldValidation(Validation.STRICT).create())
                .doesNotThrowAnyException();
          });
    }
  }

  @Test
  void chartObjectsAndAlerts() throws IOException {
    Path values = Baseline.file("helm-values.yaml");
    if (Baseline.RECORDING) {
      Documents.write(
          values,
          Documents.read(
              build.sources().resolve("src/test/resources/helm/values/everything.yaml")));
    }
    Map<String, String> entries = new TreeMap<>();
    for (JsonNode object : build.renderChart(values)) {
      boolean immutableSelector = object.path("kind").asText().equals("Deployment");
      entries.put(
          Documents.name(object),
          immutableSelector ? Documents.text(object.at("/spec/selector")) : "");
      object
          .findParents("alert")
          .forEach(rule ->
              entries.put(
                  "alert " + rule.get("alert").asText(), rule.at("/labels/severity").asText()));
    }
    Baseline.verify("chart", entries);
  }

  @Test
  @ResourceLock(value = MonitoringCrds.LOCK, mode = ResourceAccessMode.READ)
  void objectsPodTemplatesAndDigests() throws IOException {
    MonitoringCrds.install(client);
    Path state = Baseline.file("stored-state.yaml");
    try (var fresh = new CompatibilityNamespace("fresh");
        var upgraded = new CompatibilityNamespace("upgraded")) {
      if (!Baseline.RECORDING) {
        Documents.read(state).forEach(upgraded::create);
      }
      try (var _ = new OperatorProcess(build, "fresh", "upgraded")) {
        fresh.awaitReconciled();
        upgraded.awaitReconciled();
      }
      if (Baseline.RECORDING) {
        Documents.write(state, upgraded.storedState());
      }
      assertAll(
          () -> Baseline.verify("objects", fresh.objects()),
          () -> Baseline.verify("servers", upgraded.servers()));
    }
  }

  /**
   * Some metrics exist only with TLS or a schedule, or after a rotation, an error or a deletion.
   */
  @Test
  void servedMetricsAndSecretDuringRotation() throws IOException {
    Map<String, String> metrics = new TreeMap<>();
    Map<String, String> rotation = new TreeMap<>();
    try (var namespace = new TestNamespace();
        var operator = new OperatorProcess(build, namespace.name())) {
      namespace.certificates().put("certificate");
      namespace.apply(
          Map.of(
              "replicas",
              2,
              "tls",
              Map.of("secretName", "certificate"),
              "rotation",
              Map.of("interval", "720h")));
      namespace.awaitReady();
      scrape(operator, "natstoken_last_proof_timestamp_seconds", metrics);

      AsUser.requestRotation(namespace.resource(), "now");
      TestNamespace.await("Split").until(() -> Reported.phase(namespace.get()).equals("Split"));
      describeSecret(namespace, "Split", rotation);
      namespace.awaitReady(r ->
          Reported.phase(r).equals("Overlap") && r.getStatus().rotation().overlapEndsAt() != null);
      describeSecret(namespace, "Overlap", rotation);
      scrape(operator, "natstoken_overlap_end_timestamp_seconds", metrics);
      scrape(operator, "natstoken_former_token_connections", metrics);

      var webhook = client.resource(failingWebhook(namespace.name()));
      webhook.create();
      try {
        TestNamespace.await("a failed reconciliation")
            .until(() -> {
              client.services().inNamespace(namespace.name()).withName("orders-nats").delete();
              return Reported.condition(namespace.get(), "Reconciling")
                  .filter(c -> c.getReason().equals("Retrying"))
                  .isPresent();
            });
        scrape(operator, "operator_sdk_reconciliations_failed_total", metrics);
      } finally {
        webhook.delete();
      }

      namespace.resource().delete();
      scrape(operator, "operator_sdk_events_delete_total", metrics);
    }
    assertAll(
        () -> Baseline.verify("metrics", metrics), () -> Baseline.verify("rotation", rotation));
  }

  private static void describeSecret(
      TestNamespace namespace, String phase, Map<String, String> entries) {
    Secret secret = namespace.object(Secret.class, "orders-nats-token").get();
    secret.getData().keySet().forEach(key -> entries.put(phase + " key " + key, ""));
    secret
        .getMetadata()
        .getAnnotations()
        .keySet()
        .forEach(key -> entries.put(phase + " annotation " + key, ""));
  }

  /** Waits for one metric, then adds the types, series and labels of all metrics. */
  private static void scrape(
      OperatorProcess operator, String awaited, Map<String, String> entries) {
    String text =
        TestNamespace.await("metric " + awaited)
            .until(operator::scrape, page -> page.contains("\n" + awaited));
    for (String line : text.lines().toList()) {
      String[] words = line.split("[ {]", -1);
      if (line.startsWith("# TYPE ")) {
        entries.put(words[2] + " type", words[3]);
      } else if (!line.startsWith("#")) {
        entries.put(words[0], "");
        LABEL
            .matcher(line)
            .results()
            .forEach(label -> {
              // The values of other labels depend on the resource or on timing.
              boolean fixed =
                  words[0].startsWith("natstoken_operator_") || label.group(1).equals("controller");
              entries.put(words[0] + " label " + label.group(fixed ? 0 : 1), "");
            });
      }
    }
  }

  /** Makes the creation of Services fail with status 500: the webhook's Service does not exist. */
  private static String failingWebhook(String namespace) {
    return """
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: %1$s}
    webhooks:
      - name: missing.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        clientConfig: {service: {namespace: %1$s, name: missing}}
        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [services]}]
    """
        .formatted(namespace);
  }
}
