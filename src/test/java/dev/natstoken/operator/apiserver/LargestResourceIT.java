package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.natstoken.operator.api.LargestResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Resources of the maximum size stay within the API server's CEL cost and storage limits. */
@Tag("api")
@Tag("versions")
class LargestResourceIT {

  private final KubernetesClient client = ApiServer.get().client();

  @Test
  void theLargestNatsTokenAuthCanBeCreatedAndUpdated() {
    try (TestNamespace namespace = new TestNamespace()) {
      assertCreateAndUpdate(LargestResource.auth(namespace.name()));
    }
  }

  @Test
  void theLargestNatsTokenAccessCanBeCreatedAndUpdated() {
    try (TestNamespace namespace = new TestNamespace()) {
      assertCreateAndUpdate(LargestResource.access(namespace.name()));
    }
  }

  @Test
  void annotationsOneCharacterOverTheTotalLimitAreRejected() {
    GenericKubernetesResource resource = LargestResource.access("default");
    Map<String, String> annotations = resource.get("spec", "annotations");
    annotations.merge(annotations.keySet().iterator().next(), "a", String::concat);
    assertThatThrownBy(() -> client.resource(resource).dryRun().create())
        .hasMessageContainingAll("spec.annotations", "16384 characters");
  }

  private void assertCreateAndUpdate(GenericKubernetesResource resource) {
    var created = client.resource(resource).fieldValidation(Validation.STRICT).create();
    try {
      assertThat(spec(created)).isEqualTo(spec(resource));
      created.<Map<String, Object>>get("spec").put("paused", false);
      assertThat(client.resource(created).update().getMetadata().getGeneration()).isEqualTo(2);
    } finally {
      client.resource(created).delete();
    }
  }

  private static JsonNode spec(GenericKubernetesResource resource) {
    return Serialization.unmarshal(Serialization.asJson(resource), JsonNode.class).get("spec");
  }
}
