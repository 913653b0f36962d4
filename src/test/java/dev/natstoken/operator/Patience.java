package dev.natstoken.operator;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * How long all tests wait for a condition. The ten seconds of the library are too short for a busy
 * machine, and a long wait costs only a test that fails. One that sets another limit means it.
 */
public final class Patience implements TestExecutionListener {

  /** The timeout for anything that a test expects to succeed. */
  public static final Duration LIMIT = Duration.ofMinutes(2);

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    Awaitility.setDefaultTimeout(LIMIT);
  }
}
