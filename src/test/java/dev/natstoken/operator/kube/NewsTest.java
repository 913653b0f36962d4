package dev.natstoken.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewsTest {

  private static final String BEFORE = pod("\"phase\": \"Pending\"");
  private static final String STARTED =
      pod("\"containerStatuses\": [{\"name\": \"nats\", \"state\": {\"running\": {}}}]");
  private static final String READY = ready("True");

  private final KubernetesSerialization reading = LeanReading.by("us", _ -> {});
  private int version;

  @Test
  void aPodOnItsWayIsNoneUntilItIsReady() {
    assertThat(isNews(Pod.class, BEFORE, STARTED)).isFalse();
    assertThat(isNews(Pod.class, STARTED, ready("False"))).isFalse();
    assertThat(isNews(Pod.class, STARTED, READY)).isTrue();
    assertThat(isNews(Pod.class, READY, ready("False"))).isTrue();
    assertThat(isNews(Pod.class, READY, READY)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"containerStatuses\": [{\"state\": {\"waiting\": {\"reason\": \"ImagePullBackOff\"}}}]",
        "\"containerStatuses\": [{\"state\": {\"waiting\": {\"reason\": \"ErrImagePull\"}}}]",
        "\"initContainerStatuses\": [{\"state\": {\"waiting\": {\"reason\": \"ErrImagePull\"}}}]",
        "\"conditions\": [{\"type\": \"PodScheduled\", \"status\": \"False\","
            + " \"lastTransitionTime\": \"2026-01-02T03:04:05Z\"}]"
      })
  void thatItDoesNotGetOnIsNews(String status) {
    assertThat(isNews(Pod.class, BEFORE, pod(status))).isTrue();
    assertThat(isNews(Pod.class, pod(status), STARTED)).isTrue();
  }

  @Test
  void thatItGoesIsNews() {
    String going =
        BEFORE.replace(
            "\"metadata\": {", "\"metadata\": {\"deletionTimestamp\": \"2026-01-02T03:04:05Z\", ");
    assertThat(isNews(Pod.class, BEFORE, going)).isTrue();
  }

  @Test
  void howManyPodsAreReadyIsNone() {
    String set = object(1, "\"status\": {\"updateRevision\": \"a\", \"readyReplicas\": %d}");
    assertThat(isNews(StatefulSet.class, set.formatted(1), set.formatted(2))).isFalse();
    String budget = object(1, "\"status\": {\"disruptionsAllowed\": %d}");
    assertThat(isNews(PodDisruptionBudget.class, budget.formatted(0), budget.formatted(1)))
        .isFalse();
  }

  @Test
  void aNewRevisionIsNewsAndSoIsASpec() {
    String set = "\"status\": {\"updateRevision\": \"%s\"}";
    String old = object(1, set.formatted("a"));
    assertThat(isNews(StatefulSet.class, old, object(1, set.formatted("b")))).isTrue();
    assertThat(isNews(StatefulSet.class, old, object(2, set.formatted("a")))).isTrue();
    assertThat(isNews(PodDisruptionBudget.class, old, object(2, set.formatted("a")))).isTrue();
  }

  @Test
  void whoseItIsAndWhatItHoldsIsNews() {
    assertThat(isNews(Pod.class, READY, READY.replace("\"a\": \"b\"", "\"a\": \"c\""))).isTrue();
    assertThat(isNews(ConfigMap.class, object(0, "\"data\": {}"), object(0, "\"data\": {}")))
        .as("nobody writes what is the same")
        .isTrue();
  }

  private <T extends HasMetadata> boolean isNews(Class<T> type, String before, String now) {
    return News.is(read(type, now), read(type, before));
  }

  /** Each write has a version of its own. */
  private <T extends HasMetadata> T read(Class<T> type, String text) {
    T object = reading.unmarshal(text, type);
    object.getMetadata().setResourceVersion(String.valueOf(++version));
    return object;
  }

  private static String ready(String status) {
    return pod(
        "\"podIP\": \"10.0.0.1\", \"conditions\": [{\"type\": \"Ready\", \"status\": \"%s\"}]"
            .formatted(status));
  }

  private static String pod(String status) {
    return object(1, "\"status\": {" + status + "}");
  }

  private static String object(int generation, String rest) {
    return "{\"metadata\": {\"name\": \"orders\", \"labels\": {\"a\": \"b\"}, \"generation\": "
        + generation
        + "}, "
        + rest
        + "}";
  }
}
