package dev.natstoken.operator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/** What becomes of the program at the end that Kubernetes gives every pod. */
@EndToEnd
class OperatorStopE2E {

  /** An operator that ignored SIGTERM would run for longer than the test waits. */
  private static final String LONG_GRACE_PERIOD = "terminationGracePeriodSeconds=600";

  @Test
  void aTerminatedOperatorExitsAndReleasesItsLease(TestReporter reporter) {
    try (InstalledOperator operator = InstalledOperator.ofItsOwn(2, LONG_GRACE_PERIOD)) {
      serve(operator);
      operator.scale(0);
      String holder = operator.leader();
      operator.scale(1);
      assertThat(holder).as("lease holder while no operator runs").isNullOrEmpty();
      serve(operator);
      reporter.publishEntry("from start to leadership", operator.awaitedLeadership().toString());
    }
  }

  /** Only an operator that holds the lease can do this. */
  private static void serve(InstalledOperator operator) {
    try (TestServers servers = new TestServers(operator)) {
      servers.apply(Map.of());
      servers.awaitReady();
    }
  }
}
