package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("api")
class LeafNodeSupportIT {

  @Test
  void unauthenticatedListenerIsNotRolledOutAndRevocationStillWorks() {
    try (TestNamespace namespace = TestNamespace.serving(Map.of("version", "2.11.17"))) {
      Map<String, String> pods = namespace.podUids();
      namespace.apply(Map.of("version", "2.11.17", "leafNodes", Map.of("enabled", true)));
      namespace.awaitStalled("AuthenticationDisabled");
      assertThat(namespace.podUids()).isEqualTo(pods);

      namespace.object(Secret.class, TestNamespace.TOKEN_SECRET).delete();
      TestNamespace.await("the server is replaced").until(() -> !namespace.podUids().equals(pods));

      namespace.apply(Map.of("version", "2.11.17"));
      namespace.awaitReady(r -> r.getStatus().token().generation() == 2);
    }
  }
}
