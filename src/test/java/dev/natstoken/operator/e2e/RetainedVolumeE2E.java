package dev.natstoken.operator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Connection;
import io.nats.client.JetStreamOptions;
import io.nats.client.api.StreamConfiguration;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The streams of a standalone server survive an attempt to recreate it as a NATS cluster. */
@EndToEnd
class RetainedVolumeE2E {

  private static final String SPEC = "{replicas: %d, jetstream: {fileStore: {pvc: {size: 64Mi}}}}";
  private static final String STREAM = "orders";
  private static final JetStreamOptions OPTIONS =
      JetStreamOptions.builder().requestTimeout(Duration.ofMinutes(1)).build();

  @Test
  void recreatingWithThreeReplicasStallsAndKeepsTheMessages() throws Exception {
    byte[] message = "order 1".getBytes(StandardCharsets.UTF_8);
    try (TestServers servers = new TestServers(InstalledOperator.get())) {
      servers.apply(SPEC.formatted(1));
      servers.awaitReady();
      try (Connection client = connect(servers)) {
        client
            .jetStreamManagement(OPTIONS)
            .addStream(StreamConfiguration.builder().name(STREAM).subjects(STREAM).build());
        client.jetStream(OPTIONS).publish(STREAM, message);
      }

      recreate(servers, 3);
      assertThat(servers.awaitStalled("IncompatibleVolume").getMessage())
          .contains("data-orders-nats-0", "written with replicas=1");
      assertThat(servers.pods()).isEmpty();

      recreate(servers, 1);
      servers.awaitReady();
      try (Connection client = connect(servers)) {
        assertThat(client.jetStreamManagement(OPTIONS).getMessage(STREAM, 1).getData())
            .isEqualTo(message);
      }
    }
  }

  private static void recreate(TestServers servers, int replicas) {
    servers.delete();
    Awaitility.await("the resource and its pods are gone")
        .until(() -> servers.get() == null && servers.pods().isEmpty());
    servers.apply(SPEC.formatted(replicas));
  }

  private static Connection connect(TestServers servers) {
    return Login.connect(TestServers.host(servers.pods().getFirst()), servers.token());
  }
}
