package dev.natstoken.operator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.InThread;
import dev.natstoken.operator.TakesLong;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Pods are killed and the spec changes at random moments: a change takes no second server of three
 * while one is away. For a longer look {@code -Dquorum.rounds=50}, shared by {@code
 * -Dquorum.sets=4} sets of servers side by side, since each waits most of its time.
 */
@EndToEnd
@TakesLong
@FullSuite
class QuorumE2E {

  private static final int ROUNDS = Integer.getInteger("quorum.rounds", 2);
  private static final int SETS = Integer.getInteger("quorum.sets", 1);
  private static final int SERVERS = 3;

  /** A killed server is back after some ten seconds. */
  private static final long LATEST_NANOS = TimeUnit.SECONDS.toNanos(12);

  private final InstalledOperator operator = InstalledOperator.get();
  private final AtomicInteger rounds = new AtomicInteger();

  @Test
  void aChangeTakesNoSecondServerWhileOneIsAway(TestReporter reporter) {
    CompletableFuture.allOf(
            Stream.generate(() -> InThread.run(() -> oneSet(reporter)))
                .limit(SETS)
                .toArray(CompletableFuture[]::new))
        .join();
  }

  /** Takes one round after the other until there are none left. */
  private void oneSet(TestReporter reporter) {
    try (TestServers servers = new TestServers(operator)) {
      servers.apply(spec(0));
      servers.awaitReady();
      try (StreamTraffic traffic = StreamTraffic.inMemory(servers);
          RollWatch watch = new RollWatch(operator.client(), servers.namespace(), SERVERS)) {
        int round = rounds.incrementAndGet();
        while (round <= ROUNDS) {
          killAndChange(servers, round);
          assertThat(watch.fewestReady()).as("round " + round).isEqualTo(SERVERS - 1);
          round = rounds.incrementAndGet();
        }
        StreamTraffic.Result result = traffic.stop();
        reporter.publishEntry("traffic", result.toString());
        result.assertNoneLostAndNoneTwice();
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private void killAndChange(TestServers servers, int round) {
    Set<String> before = servers.podUids();
    String digest = servers.status().configDigest();
    ThreadLocalRandom random = ThreadLocalRandom.current();
    operator.client().resource(servers.pods().get(random.nextInt(SERVERS))).delete();
    LockSupport.parkNanos(random.nextLong(LATEST_NANOS));
    servers.apply(spec(round));
    servers.awaitReady(s -> !digest.equals(s.configDigest()));
    assertThat(servers.podUids()).doesNotContainAnyElementsOf(before);
  }

  private static Map<String, ?> spec(int round) {
    return Map.of(
        "replicas",
        SERVERS,
        "limits",
        Map.of("maxPayload", 2048 + round),
        "jetstream",
        Map.of("memoryStore", Map.of("maxSize", "16Mi")));
  }
}
