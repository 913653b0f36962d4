package dev.natstoken.operator.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.TakesLong;
import dev.natstoken.operator.nats.probe.ServerProbe;
import dev.natstoken.operator.nats.probe.StandIn;
import dev.natstoken.operator.nats.token.Token;
import dev.natstoken.operator.observed.Expectation;
import dev.natstoken.operator.observed.SeenServers;
import dev.natstoken.operator.outcome.Proof;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Servers of others that hang keep nobody else from being proved. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TakesLong
class CanaryTest {

  private static final int HOSTILE = 16;

  private static final Proof PROVED = new Proof.Proved();

  private static final Token TOKEN = Token.of("a-real-token-0123456789");

  private final Prover prover =
      new Prover(
          new ServerProbe(),
          Clock.systemUTC(),
          Duration.ofMinutes(5),
          q -> Thread.ofVirtual().start(q),
          _ -> {});

  @Test
  void whileSixteenSetsHangAnotherIsProved() throws Exception {
    List<StandIn> standIns = new ArrayList<>();
    StandIn.Manner server =
        (self, client) -> {
          self.say(client, "INFO {\"server_id\":\"S\",\"client_id\":1}\r\n");
          String connect = self.listen(client);
          self.say(
              client,
              connect.contains(TOKEN.value()) ? "PONG\r\n" : "-ERR 'Authorization Violation'\r\n");
        };
    try (StandIn canary = StandIn.with(server);
        var passes = Executors.newVirtualThreadPerTaskExecutor()) {
      Awaitility.await("the classes are loaded").until(() -> prove("warm", canary), PROVED::equals);
      List<Future<Proof>> hostile = new ArrayList<>();
      for (int i = 0; i < HOSTILE; i++) {
        StandIn trickling = StandIn.with(StandIn.trickles("INFO {"));
        standIns.add(trickling);
        String set = "hostile-" + i;
        hostile.add(passes.submit(() -> prove(set, trickling)));
      }
      Awaitility.await("all hang").until(() -> standIns.stream().allMatch(s -> s.met() > 0));
      Awaitility.await("verification").until(() -> prove("canary", canary), PROVED::equals);
      for (Future<Proof> pass : hostile) {
        assertThat(pass.get()).isInstanceOfAny(Proof.Pending.class, Proof.Unreachable.class);
      }
      Awaitility.await("the probe times out")
          .until(() -> prove("hostile-0", standIns.get(0)) instanceof Proof.Unreachable);
    } finally {
      for (StandIn standIn : standIns) {
        standIn.close();
      }
    }
  }

  private Proof prove(String set, StandIn at) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(set + "-0")
            .withUid(set)
            .endMetadata()
            .withNewSpec()
            .addNewContainer()
            .addNewPort()
            .withName("nats")
            .withContainerPort(at.port())
            .endPort()
            .endContainer()
            .endSpec()
            .withNewStatus()
            .withPodIP("127.0.0.1")
            .addNewCondition()
            .withType("Ready")
            .withStatus("True")
            .endCondition()
            .endStatus()
            .build();
    return prover
        .prove(
            SeenServers.unasked(List.of(pod), Instant.now(), false),
            p ->
                Optional.of(
                    new Expectation(p, Optional.empty(), Optional.of(TOKEN), Optional.empty(), "")))
        .proofs()
        .get(set + "-0");
  }
}
