package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.HeapRoom;
import dev.natstoken.operator.OperatorFactory;
import dev.natstoken.operator.config.OperatorConfig;
import dev.natstoken.operator.faults.FaultyApiServer;
import dev.natstoken.operator.faults.Injection;
import dev.natstoken.operator.health.Reconciliations;
import io.javaoperatorsdk.operator.Operator;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator that begins while the API server lags, as after its own restart. */
@Tag("api")
class ColdStartIT {

  @Test
  @FullSuite
  void listsThatTakeEightSecondsAreWaitedForAndNothingIsWrittenBecauseOfThem() {
    try (FaultyApiServer proxy = new FaultyApiServer(ApiServer.get().config());
        TestNamespace namespace = TestNamespace.serving(Map.of("replicas", 1))) {
      namespace.stopOperator();
      proxy.rule(call -> call.verb().equals("list") ? Injection.LATE : Injection.NONE);
      namespace.startOperator(Map.of(), ApiServer.operatorClient(proxy.config()));
      namespace.operator().awaitReconciliations(1);
      assertThat(proxy.calls())
          .filteredOn(call -> call.isWrite() && !call.kind().equals("leases"))
          .isEmpty();
    }
  }

  @Test
  void itsMetricsCanBeReadBeforeItKnowsAnyResource() throws InterruptedException {
    try (FaultyApiServer proxy = new FaultyApiServer(ApiServer.get().config());
        TestNamespace namespace = new TestNamespace()) {
      proxy.rule(call -> call.verb().equals("list") ? Injection.LATE : Injection.NONE);
      PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
      Operator operator =
          OperatorFactory.create(
              OperatorConfig.from(Map.of("OPERATOR_WATCH_NAMESPACES", namespace.name())),
              ApiServer.operatorClient(proxy.config()),
              Clock.systemUTC(),
              registry,
              new HeapRoom(() -> 0),
              new Reconciliations(Clock.systemUTC()),
              "cold",
              () -> {});
      Thread start = Thread.ofVirtual().start(operator::start);
      try {
        TestNamespace.await("the first metrics of resources")
            .until(() -> registry.scrape().contains("natstoken_operator_resources 0"));
        assertThat(start.isAlive()).as("it still waits for its lists").isTrue();
      } finally {
        start.join();
        operator.stop();
      }
    }
  }
}
