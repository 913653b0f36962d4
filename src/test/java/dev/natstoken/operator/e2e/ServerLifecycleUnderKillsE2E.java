package dev.natstoken.operator.e2e;

import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.TakesLong;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** The same life, with the operator killed at a random moment of every step: the same end. */
@EndToEnd
@TakesLong
@FullSuite
class ServerLifecycleUnderKillsE2E {

  /**
   * All begin at once, since each waits most of its time for another operator to lead. What waits
   * must not do so in the common pool, where the answers of the API server are worked off.
   */
  private static final Executor THREADS = Executors.newCachedThreadPool();

  private static final List<Method> TESTS =
      ReflectionSupport.findMethods(
          Life.class,
          method -> AnnotationSupport.isAnnotated(method, Test.class),
          HierarchyTraversalMode.TOP_DOWN);

  private static InstalledOperator operator;
  private static SharedKills kills;

  @BeforeAll
  static void installTheOperator() {
    operator = InstalledOperator.ofItsOwn(TESTS.size());
    kills = new SharedKills(operator, THREADS);
  }

  @AfterAll
  static void removeTheOperator() {
    operator.close();
  }

  @TestFactory
  Stream<DynamicTest> theSameEnd() {
    return TESTS.stream().map(ServerLifecycleUnderKillsE2E::begin).toList().stream();
  }

  private static DynamicTest begin(Method test) {
    CompletableFuture<Object> end =
        CompletableFuture.supplyAsync(
            () -> ReflectionSupport.invokeMethod(test, new Life()), THREADS);
    return DynamicTest.dynamicTest(
        test.getName(),
        () -> {
          try {
            end.join();
          } catch (CompletionException e) {
            throw new AssertionError(test.getName() + ": " + e.getCause(), e.getCause());
          }
        });
  }

  private static final class Life extends ServerLifecycle {

    Life() {
      super(ServerLifecycleUnderKillsE2E.operator);
    }

    @Override
    void meanwhile() {
      kills.awaitNext();
    }

    @Test
    void noMessageIsLostInARotation() throws Exception {
      try (TestServers servers = new TestServers(operator)) {
        servers.apply(
            Map.of(
                "replicas", 3,
                "rotation", Map.of("overlap", "5s"),
                "jetstream",
                    Map.of(
                        "fileStore",
                        Map.of("pvc", Map.of("size", "64Mi", "deletionPolicy", "Delete")))));
        servers.awaitReady();
        try (StreamTraffic traffic = StreamTraffic.onDisk(servers)) {
          servers.requestRotation("1");
          meanwhile();
          servers.awaitReady(s -> s.token().generation() == 2 && s.rotation() == null);
          traffic.stopAfter(100).assertNoneLostAndNoneTwice();
        }
        servers.assertServing(3);
      }
    }
  }
}
