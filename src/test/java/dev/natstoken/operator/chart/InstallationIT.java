package dev.natstoken.operator.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.AdmissionPolicyCheck;
import dev.natstoken.operator.apiserver.RestorableApiServer;
import dev.natstoken.operator.config.OperatorConfig;
import dev.natstoken.operator.connection.ApiConnection;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Installs the chart and each manifest of a release on an API server that lacks the CRDs. */
@Tag("api")
@Tag("versions")
@Execution(ExecutionMode.SAME_THREAD)
class InstallationIT {

  private static final String NAME = "nats-token-operator";
  private static final String VERSION = "0.0.1";

  @TempDir static Path release;
  private static RestorableApiServer server;
  private static KubernetesClient client;

  @BeforeAll
  static void writeReleaseAndStartApiServer() throws Exception {
    run(Path.of("dev/release"), VERSION, "--manifests", release.toString());
    server = new RestorableApiServer(List.of(), Optional.empty());
    client = new KubernetesClientBuilder().withConfig(server.config()).build();
    Files.writeString(
        release.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: test, user: test}}]
        clusters: [{name: test, cluster: {server: "%s", insecure-skip-tls-verify: true}}]
        users: [{name: test, user: {token: "%s"}}]
        """
            .formatted(server.config().getMasterUrl(), server.config().getOauthToken()));
  }

  @AfterAll
  static void stopApiServer() throws IOException {
    client.close();
    server.close();
  }

  /** Namespaces stay: without a controller manager they would never finish terminating. */
  @BeforeEach
  void removePreviousInstallation() throws Exception {
    client.resources(CustomResourceDefinition.class).delete();
    String kinds = "deploy,sa,netpol,roles,rolebindings,clusterroles,clusterrolebindings";
    if (Chart.supportsAdmissionPolicy()) {
      // On 1.30, kubectl delete with a selector fails if there are no objects of these kinds.
      String group = "/apis/admissionregistration.k8s.io/v1/";
      run(tool("kubectl"), "delete", "--raw", group + "validatingadmissionpolicybindings");
      run(tool("kubectl"), "delete", "--raw", group + "validatingadmissionpolicies");
    }
    run(tool("kubectl"), "delete", kinds, "-A", "--wait=false", "-lapp.kubernetes.io/name=" + NAME);
    Awaitility.await("the CRDs are deleted").until(() -> crds().isEmpty());
  }

  @Test
  void chartInstalls() throws Exception {
    String chart = NAME + "-" + VERSION + ".tgz";
    String notes = run(tool("helm"), "install", NAME, chart, "-n", "helm", "--create-namespace");

    assertCrdsAreEstablished();
    assertThat(policyWarning("helm")).isEmpty();
    if (Chart.supportsAdmissionPolicy()) {
      assertPolicyIsBound();
      assertThat(notes).doesNotContain("WARNING");
    } else {
      assertThat(notes).contains("WARNING: The admission policy was not installed");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-f, install.yaml, admission-policy.yaml, nats-token-operator",
    "-f, install-namespaced.yaml, admission-policy-namespaced.yaml, nats",
    "-k, kustomize, kustomize/admission-policy, nats-token-operator"
  })
  void manifestInstallsAndOperatorReportsMissingPolicy(
      String flag, String manifest, String policy, String namespace) throws Exception {
    run(tool("kubectl"), "apply", flag, manifest);

    assertCrdsAreEstablished();
    if (Chart.supportsAdmissionPolicy()) {
      Awaitility.await("the operator's ClusterRole takes effect")
          .untilAsserted(
              () -> assertThat(policyWarning(namespace).orElse("")).contains("is not installed"));
      run(tool("kubectl"), "apply", flag, policy);
      assertPolicyIsBound();
    }
    assertThat(policyWarning(namespace)).isEmpty();
  }

  private static void assertCrdsAreEstablished() {
    Awaitility.await("the CRDs are established")
        .untilAsserted(() ->
            assertThat(crds())
                .filteredOn(InstallationIT::isEstablished)
                .extracting(crd -> crd.getSpec().getNames().getKind())
                .containsExactlyInAnyOrder("NatsTokenAuth", "NatsTokenAccess"));
  }

  private static boolean isEstablished(CustomResourceDefinition crd) {
    var conditions = crd.getStatus().getConditions();
    return conditions != null
        && conditions.stream()
            .anyMatch(c -> c.getType().equals("Established") && c.getStatus().equals("True"));
  }

  private static List<CustomResourceDefinition> crds() {
    return client.resources(CustomResourceDefinition.class).list().getItems();
  }

  private static void assertPolicyIsBound() throws Exception {
    String bound = get("validatingadmissionpolicybindings", "spec.policyName");
    assertThat(bound).isNotEmpty().isEqualTo(get("validatingadmissionpolicies", "metadata.name"));
  }

  private static String get(String kind, String field) throws Exception {
    return run(tool("kubectl"), "get", kind, "-o", "jsonpath={.items[*]." + field + "}");
  }

  /** Runs the check with the environment and service account of the installed Deployment. */
  private static Optional<String> policyWarning(String namespace) {
    var deployment = client.apps().deployments().inNamespace(namespace).withName(NAME).require();
    PodSpec pod = deployment.getSpec().getTemplate().getSpec();
    Map<String, String> environment =
        pod.getContainers().getFirst().getEnv().stream()
            .filter(variable -> variable.getValue() != null)
            .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    String user = "system:serviceaccount:" + namespace + ":" + pod.getServiceAccountName();
    var config = new ConfigBuilder(server.config()).withImpersonateUsername(user).build();
    try (KubernetesClient operator = ApiConnection.client(config).build()) {
      return OperatorConfig.from(environment)
          .admissionPolicy()
          .flatMap(name -> new AdmissionPolicyCheck(operator, name).warning());
    }
  }

  private static Path tool(String name) {
    return Path.of(System.getProperty("tools.bin"), name);
  }

  private static String run(Path program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(program.toAbsolutePath().toString());
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(release.toFile()).redirectErrorStream(true);
    builder.environment().put("KUBECONFIG", release.resolve("kubeconfig").toString());
    builder.environment().put("KUBECACHEDIR", release.resolve("cache").toString());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
    return output;
  }
}
