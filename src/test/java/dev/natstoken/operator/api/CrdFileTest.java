package dev.natstoken.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.GoldenFile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrdFileTest {

  @ParameterizedTest
  @ValueSource(classes = {NatsTokenAuth.class, NatsTokenAccess.class})
  void theCommittedCrdIsWhatTheApiClassesSay(Class<? extends CustomResource<?, ?>> kind) {
    GoldenFile.matches(Path.of("crds", file(kind)), GeneratedCrd.yaml(kind));
  }

  @ParameterizedTest
  @ValueSource(classes = {NatsTokenAuth.class, NatsTokenAccess.class})
  void theChartInstallsTheSameCrd(Class<? extends CustomResource<?, ?>> kind) {
    GoldenFile.matches(
        Path.of("helm/nats-token-operator/files", file(kind)), GeneratedCrd.yaml(kind));
  }

  @ParameterizedTest
  @ValueSource(classes = {NatsTokenAuth.class, NatsTokenAccess.class})
  void everyRootRuleHasAFieldPath(Class<? extends CustomResource<?, ?>> kind) {
    var crd = Serialization.unmarshal(GeneratedCrd.yaml(kind), CustomResourceDefinition.class);
    var schema = crd.getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema();
    assertThat(schema.getXKubernetesValidations())
        .isNotEmpty()
        .allSatisfy(rule -> assertThat(rule.getFieldPath()).isNotBlank());
  }

  @Test
  void numericBoundsArePlainIntegers() {
    assertThat(GeneratedCrd.yaml().lines().filter(line -> line.matches(" +(min|max)imum: .*")))
        .isNotEmpty()
        .allMatch(line -> line.matches(".*: [0-9]+"));
  }

  private static String file(Class<? extends HasMetadata> kind) {
    return HasMetadata.getFullResourceName(kind) + "-v1.yml";
  }
}
