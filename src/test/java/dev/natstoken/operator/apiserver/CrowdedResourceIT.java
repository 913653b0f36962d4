package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.AsUser;
import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.forged.Forged;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Others have planted so much with the labels of a resource that the operator has no room for the
 * content of its own objects.
 */
@Tag("api")
@FullSuite
class CrowdedResourceIT {

  /** In characters; together all that is kept for a resource. */
  private static final List<Integer> PLANTED = List.of(130_000, 130_000, 500);

  @Test
  void itsTokenChangesAndItsServersStay() {
    try (TestNamespace namespace = TestNamespace.serving(Map.of("replicas", 2))) {
      namespace.stopOperator();
      for (int i = 0; i < PLANTED.size(); i++) {
        plant(namespace, "a-planted-" + i, "x".repeat(PLANTED.get(i)));
      }
      String token = namespace.token();
      Map<String, String> pods = namespace.podUids();
      namespace.startOperator("1s");
      namespace.operator().awaitReconciliations(3);
      assertThat(namespace.token()).isEqualTo(token);
      assertThat(namespace.podUids()).isEqualTo(pods);

      AsUser.requestRotation(namespace.resource(), "1");
      namespace.awaitReady(r -> r.getStatus().token().generation() == 2);
      assertThat(namespace.token()).isNotEqualTo(token);
      namespace.operator().assertNoneFailed();
    }
  }

  private static void plant(TestNamespace namespace, String name, String text) {
    Stream.<HasMetadata>of(
            Forged.costlyConfiguration(name), Forged.secret(name), Forged.pod(name, "none"))
        .forEach(object -> {
          Map<String, String> annotations = new HashMap<>(object.getMetadata().getAnnotations());
          annotations.put("natstoken.dev/text", text);
          object.getMetadata().setAnnotations(annotations);
          namespace.create(object);
        });
  }
}
