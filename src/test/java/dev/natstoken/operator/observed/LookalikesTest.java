package dev.natstoken.operator.observed;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LookalikesTest {

  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

  @Test
  void ofNoneNothingIsSaid() {
    assertThat(Lookalikes.sentence(List.of())).isEmpty();
  }

  @Test
  void oneIsNamedWithWhatToDo() {
    assertThat(Lookalikes.sentence(List.of(pod("evil-7", 0))))
        .get()
        .asString()
        .contains("Pod evil-7. ", "app.kubernetes.io/instance", "delete it");
  }

  @Test
  void ofManyTheOldestThreeAreNamed() {
    List<HasMetadata> many =
        IntStream.range(0, 50).<HasMetadata>mapToObj(i -> pod("p" + i, 50 - i)).toList();
    assertThat(Lookalikes.sentence(many))
        .get()
        .asString()
        .contains("Pod p49, Pod p48, Pod p47 and others. ")
        .doesNotContain("p46");
  }

  @Test
  void ofPodsThatASelectorSelectsItsStatefulSetIsNamed() {
    var set = new StatefulSetBuilder().withNewMetadata().withName("theirs").endMetadata().build();
    assertThat(Lookalikes.sentence(set, List.of(pod("a", 0), pod("b", 0), pod("c", 0))))
        .get()
        .asString()
        .contains("StatefulSet theirs ", "Pod a, Pod b, Pod c. ", "selector labels");
  }

  private static Pod pod(String name, int age) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withCreationTimestamp(NOW.plusSeconds(age).toString())
        .endMetadata()
        .build();
  }
}
