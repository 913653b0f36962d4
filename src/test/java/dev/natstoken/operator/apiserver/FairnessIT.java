package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.natstoken.operator.AsUser;
import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.InThread;
import dev.natstoken.operator.Suite;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * What happens in one namespace is not felt in another: an edit there is served as soon as by an
 * operator that has no such tenant. Seconds alone would judge the machine, which other tests share.
 * (Hashes on virtual threads would keep both operators waiting here; {@code BcryptTest} sees that.)
 */
@Tag("api")
class FairnessIT {

  private static final int BAD_RESOURCES = 100;
  private static final int EDITS = Suite.isFull() ? 40 : 10;

  /** How many edits the undisturbed operator may complete while one edit is overdue. */
  private static final int MAX_OVERTAKING_EDITS = 10;

  private final KubernetesClient client = ApiServer.get().client();

  @Test
  void anEditReachesItsServersWhileAHundredResourcesElsewhereWaitForAWebhookThatNeverAnswers(
      TestReporter reporter) throws IOException {
    try (Neighbours neighbours = new Neighbours();
        SilentWebhook webhook = new SilentWebhook(neighbours.tenant.name())) {
      createMany(neighbours.tenant, Map.of());
      TestNamespace.await("the webhook is asked").until(() -> webhook.asked() > 0);
      neighbours.awaitQueue();
      neighbours.assertEditsAreAsQuickAsUndisturbed(reporter);
    }
  }

  @Test
  @FullSuite
  void anEditReachesItsServersWhileEveryWriteOfAHundredResourcesElsewhereIsRefused(
      TestReporter reporter) throws IOException {
    try (Neighbours neighbours = new Neighbours();
        SilentWebhook webhook = new SilentWebhook(neighbours.tenant.name())) {
      webhook.refuse();
      createMany(neighbours.tenant, Map.of());
      TestNamespace.await("refusals").until(() -> neighbours.operator.failed() > BAD_RESOURCES);
      neighbours.assertEditsAreAsQuickAsUndisturbed(reporter);
    }
  }

  @Test
  @FullSuite
  void anEditReachesItsServersWhileAHundredResourcesElsewhereWantTheMostExpensiveHashes(
      TestReporter reporter) {
    try (Neighbours neighbours = new Neighbours()) {
      createMany(neighbours.tenant, Map.of("token", Map.of("bcryptCost", 14)));
      neighbours.awaitQueue();
      neighbours.assertEditsAreAsQuickAsUndisturbed(reporter);
    }
  }

  private void createMany(TestNamespace tenant, Map<String, Object> spec) {
    for (int i = 0; i < BAD_RESOURCES; i++) {
      client.resource(AsUser.resource(tenant.name(), "bad-" + i, spec)).create();
    }
  }

  /** Somebody whose neighbour is the tenant, and somebody with an operator for himself. */
  private static final class Neighbours implements AutoCloseable {

    private final TestNamespace tenant = new TestNamespace();
    private final Canary canary = new Canary();
    private final Canary undisturbed = new Canary();
    private final TestOperator operator = operatorOf(tenant.name(), canary.namespace());
    private final TestOperator other = operatorOf(undisturbed.namespace());

    Neighbours() {
      canary.serve();
      undisturbed.serve();
    }

    private static TestOperator operatorOf(String... namespaces) {
      return new TestOperator(
          Map.of("OPERATOR_WATCH_NAMESPACES", String.join(",", namespaces)),
          ApiServer.get().client(ApiServer.OPERATOR_AGENT));
    }

    void awaitQueue() {
      TestNamespace.await("resources wait")
          .until(
              () -> operator.gauge("natstoken_operator_queue_length", "kind", "NatsTokenAuth") > 0);
    }

    void assertEditsAreAsQuickAsUndisturbed(TestReporter reporter) {
      List<Duration> times = new ArrayList<>();
      for (int i = 0; i < EDITS; i++) {
        CompletableFuture<Duration> edit = InThread.get(canary::edit);
        edit.copy()
            .completeOnTimeout(Duration.ZERO, Canary.LONGEST.toSeconds(), TimeUnit.SECONDS)
            .join();
        // A slow machine delays both operators. Unfair scheduling delays only one.
        for (int overtaking = 0; !edit.isDone(); overtaking++) {
          assertThat(overtaking)
              .as("edits that overtook edit " + i)
              .isLessThan(MAX_OVERTAKING_EDITS);
          undisturbed.edit();
        }
        times.add(edit.join());
      }
      reporter.publishEntry(
          Map.of("edits", times.toString(), "undisturbed", undisturbed.edit().toString()));
    }

    @Override
    public void close() {
      other.close();
      operator.close();
      undisturbed.close();
      canary.close();
      tenant.close();
    }
  }
}
