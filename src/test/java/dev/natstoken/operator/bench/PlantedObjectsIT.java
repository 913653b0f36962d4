package dev.natstoken.operator.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.AsUser;
import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.TakesLong;
import dev.natstoken.operator.desired.Labels;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A neighbour whose objects carry the operator's label, and are as large as etcd takes them. */
@Tag("api")
@TakesLong
@FullSuite
class PlantedObjectsIT {

  /** Of each kind: together more than the heap that the operator has by the chart's defaults. */
  private static final int PLANTED = 50;

  private static final String NEIGHBOUR = "neighbour";
  private static final String RESOURCE = "orders";

  @Test
  void objectsOfAMegabyteWithItsLabelNeitherEndTheOperatorNorKeepItFromStarting()
      throws IOException {
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    try (ScaleGround ground = new ScaleGround(ScaleOptions.of(PLANTED, 3), nowhere)) {
      ScaleServer.namespace(ground.client(), NEIGHBOUR);
      ground.client().resource(AsUser.resource(NEIGHBOUR, RESOURCE, Map.of())).create();
      awaitServed(ground);
      for (int i = 0; i < PLANTED; i++) {
        plant(ground, i);
      }
      awaitServed(ground);
      ground.operator().kill();
      ground.follow(ground.start());
      ground.operator().awaitReady();
      awaitServed(ground);
    }
  }

  /** Waits for an edit of a resource in another namespace. */
  private static void awaitServed(ScaleGround ground) {
    ground.canary().take();
    ground.await(
        "an edit is served",
        () -> {
          assertThat(ground.operator().runs()).as("the operator runs").isTrue();
          return ground.canary().take().isPresent();
        });
  }

  /** Half of them name a resource that exists. */
  private static void plant(ScaleGround ground, int i) {
    ObjectMeta metadata =
        new ObjectMetaBuilder()
            .withNamespace(NEIGHBOUR)
            .withName("planted-" + i)
            .withLabels(Labels.of(i % 2 == 0 ? RESOURCE : "planted-" + i))
            .build();
    create(
        ground,
        new ConfigMapBuilder().withMetadata(metadata).addToData("nats.conf", megabyte(i)).build());
    create(
        ground,
        new SecretBuilder().withMetadata(metadata).addToStringData("token", megabyte(i)).build());
  }

  /** Unlike all others: the JVM holds equal texts once. */
  private static String megabyte(int i) {
    return (i + " ").repeat(1_000_000).substring(0, 1_000_000);
  }

  private static void create(ScaleGround ground, HasMetadata object) {
    // One that the API server was slow with is sent twice.
    ground.client().resource(object).createOr(NonDeletingOperation::update);
  }
}
