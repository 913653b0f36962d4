package dev.natstoken.operator.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.natstoken.operator.api.NatsTokenAuth;
import dev.natstoken.operator.events.EventPublisher;
import dev.natstoken.operator.events.EventReason;
import dev.natstoken.operator.kube.NamespaceLeases;
import dev.natstoken.operator.outcome.StoppedException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** No namespace controller runs at this level, so a deleted namespace stays Terminating. */
@Tag("api")
class TerminatingNamespaceIT {

  private final KubernetesClient client = ApiServer.get().client();
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.natstoken.operator");
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
            warnings.add(event.getFormattedMessage());
          }
        }
      };

  @BeforeEach
  void captureWarnings() {
    appender.start();
    logger.addAppender(appender);
  }

  @AfterEach
  void stopCapturingWarnings() {
    logger.detachAppender(appender);
  }

  @Test
  void authIsNotReportedAsStalled() {
    try (TestNamespace namespace = TestNamespace.serving(Map.of("replicas", 1))) {
      namespace.stopOperator();
      var before = namespace.get().getStatus();
      terminate(namespace);
      namespace.object(Secret.class, TestNamespace.TOKEN_SECRET).delete();

      namespace.startOperator("1s");
      namespace.operator().awaitReconciliations(2);

      assertThat(namespace.get().getStatus()).isEqualTo(before);
      namespace.operator().assertNoneFailed();
      assertNoWarningAbout(namespace.name());
    }
  }

  @Test
  void accessIsNotReportedAsStalled() {
    try (AccessNamespaces both = AccessNamespaces.allowed()) {
      both.ask();
      both.awaitCopy();
      terminate(both.clients());
      long writes = secretWrites(both.clients());

      both.clients().object(Secret.class, AccessNamespaces.ACCESS).delete();
      TestNamespace.await("a rejected write").until(() -> secretWrites(both.clients()) > writes);
      TestNamespace.await("the end of that reconciliation")
          .until(() ->
              both.operator().gauge("natstoken_operator_reconciling", "kind", "NatsTokenAccess")
                  == 0);

      var access = both.access(AccessNamespaces.ACCESS).get();
      assertThat(AccessNamespaces.ready(access).orElseThrow().getReason()).isEqualTo("Bound");
      both.operator().assertNoneFailed();
    }
  }

  @Test
  void rejectedLeaseIsNotMistakenForAMissingPermission() {
    try (TestNamespace namespace = new TestNamespace()) {
      terminate(namespace);
      var leases = new NamespaceLeases(client, Clock.systemUTC(), "test", Duration.ofMinutes(5));

      for (String name : List.of(namespace.name(), namespace.name() + "-deleted")) {
        assertThatThrownBy(() -> leases.other(name)).isInstanceOf(StoppedException.class);
        assertNoWarningAbout(name);
      }
    }
  }

  @Test
  void rejectedEventLogsNoWarning() {
    try (TestNamespace namespace = new TestNamespace()) {
      terminate(namespace);
      var events = new EventPublisher(client, Clock.systemUTC(), Runnable::run, "test");

      for (String name : List.of(namespace.name(), namespace.name() + "-deleted")) {
        NatsTokenAuth resource = new NatsTokenAuth();
        resource.setMetadata(new ObjectMetaBuilder().withNamespace(name).withName("a").build());
        events.publish(resource, EventReason.Ready, "The server is ready");
        assertNoWarningAbout(name);
      }
    }
  }

  private static long secretWrites(TestNamespace namespace) {
    return namespace.operatorWrites().stream().filter(write -> write.contains("secrets")).count();
  }

  /** Admission reads namespaces from a cache, so it can lag behind the deletion. */
  private void terminate(TestNamespace namespace) {
    client.namespaces().withName(namespace.name()).delete();
    ConfigMap probe = new ConfigMap();
    probe.setMetadata(
        new ObjectMetaBuilder().withNamespace(namespace.name()).withName("probe").build());
    TestNamespace.await("new objects are rejected")
        .untilAsserted(() ->
            assertThatThrownBy(() -> client.resource(probe).dryRun().create())
                .hasMessageContaining("being terminated"));
  }

  /** Other tests log concurrently; the request URL identifies the namespace. */
  private void assertNoWarningAbout(String namespace) {
    assertThat(warnings).noneMatch(line -> line.contains("/namespaces/" + namespace + "/"));
  }
}
