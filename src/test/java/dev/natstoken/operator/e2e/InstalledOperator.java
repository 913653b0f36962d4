package dev.natstoken.operator.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * An operator in the development cluster, installed by Helm: the one for all namespaces, at which
 * most tests look, or one {@link #ofItsOwn} that a test ends, stops or doubles while others go on.
 */
public final class InstalledOperator implements AutoCloseable {

  public static final String NAMESPACE = "nats-token-operator-e2e";
  private static final String RELEASE = "nats-token-operator";
  private static InstalledOperator installed;
  private static Instant since;

  private final KubernetesClient client = ClusterClient.open();
  private final String namespace;

  /** Namespaces for tests, of one of its own alone. */
  private final Queue<String> prepared = new ConcurrentLinkedQueue<>();

  private InstalledOperator(String namespace) {
    this.namespace = namespace;
  }

  /** The one for all namespaces. The first call removes all of earlier runs and installs it. */
  static synchronized InstalledOperator get() {
    if (installed == null) {
      Release.removeAll();
      since = Instant.now();
      installed = with();
    }
    return installed;
  }

  /** Since when the one for all namespaces is there; empty if no test has asked for it. */
  static synchronized Optional<Instant> since() {
    return Optional.ofNullable(since);
  }

  /** Installs it anew with these values of the chart, such as {@code resync=1s}. */
  public static InstalledOperator with(String... values) {
    InstalledOperator fresh = new InstalledOperator(NAMESPACE);
    fresh.install(values);
    return fresh;
  }

  /** One for so many tests alone, each with a namespace that all other operators leave to it. */
  static InstalledOperator ofItsOwn(int tests, String... values) {
    KubernetesClient client = get().client();
    InstalledOperator own = new InstalledOperator(RunNamespaces.create(client));
    own.prepared.addAll(Reservation.ofNamespaces(client, own.namespace, tests));
    List<String> all = new ArrayList<>(List.of(values));
    all.addAll(List.of("crds.enabled=false", Release.watching(own.prepared)));
    own.release().apply(all.toArray(String[]::new));
    return own;
  }

  private Release release() {
    return new Release(client, "helm", namespace);
  }

  public KubernetesClient client() {
    return client;
  }

  /** A namespace for a test, which this operator looks after. */
  String namespaceForATest() {
    return namespace.equals(NAMESPACE) ? RunNamespaces.create(client) : prepared.remove();
  }

  private void install(String... values) {
    Release.removeAllBut(NAMESPACE);
    // As at the first installation: the lease outlives the release.
    client.leases().inNamespace(NAMESPACE).withName(RELEASE).delete();
    List<String> command =
        new ArrayList<>(
            List.of("helm", "upgrade", "--install", RELEASE, "helm/nats-token-operator"));
    command.addAll(List.of("--namespace", NAMESPACE, "--create-namespace", "--take-ownership"));
    command.addAll(List.of("--wait", "--timeout", "5m", "--set", "watchAnyNamespace=true"));
    // Many tests wait for a resource to be Stalled.
    command.addAll(List.of("--set", "stalledAfter=5s"));
    // The CRD of the GitOps tests stays when they end, and is then Flux's.
    command.add("--force-conflicts");
    command.addAll(Release.image());
    for (String value : values) {
      command.addAll(List.of("--set", value));
    }
    Commands.run(command.toArray(String[]::new));
  }

  /**
   * Ends the program at once, without a signal that it could catch, and has a new pod take over:
   * the lease of the dead one has to run out first.
   */
  void kill() {
    pods().forEach(this::keepLog);
    pods().stream()
        .filter(Readiness::isPodReady)
        .forEach(pod -> ContainerProcess.ofOperator(pod).signal("KILL"));
    client.pods().inNamespace(namespace).withGracePeriod(0).delete();
  }

  /** Ends this pod at once; its lease has to run out before another one leads. */
  void kill(String pod) {
    keepLog(client.pods().inNamespace(namespace).withName(pod).get());
    client.pods().inNamespace(namespace).withName(pod).withGracePeriod(0).delete();
  }

  /** The name of the pod that leads; empty before the first one does. */
  String leader() {
    Lease lease = client.leases().inNamespace(namespace).withName(RELEASE).get();
    return lease == null ? "" : lease.getSpec().getHolderIdentity();
  }

  /** How long after the start of its container the pod that leads came to that. */
  Duration awaitedLeadership() {
    Lease lease = client.leases().inNamespace(namespace).withName(RELEASE).get();
    Pod pod =
        client.pods().inNamespace(namespace).withName(lease.getSpec().getHolderIdentity()).get();
    String started =
        pod.getStatus().getContainerStatuses().getFirst().getState().getRunning().getStartedAt();
    return Duration.between(Instant.parse(started), lease.getSpec().getAcquireTime().toInstant());
  }

  /** Waits until a pod leads that is there: a dead one holds the lease until it has run out. */
  void awaitLeading() {
    Awaitility.await("an operator that leads")
        .pollInterval(Duration.ofMillis(100))
        .until(() -> {
          String leader = leader();
          return pods().stream()
              .filter(Readiness::isPodReady)
              .anyMatch(pod -> pod.getMetadata().getName().equals(leader));
        });
  }

  void scale(int replicas) {
    client.apps().deployments().inNamespace(namespace).withName(RELEASE).scale(replicas);
    Awaitility.await(replicas + " operators")
        .until(() -> pods().size() == replicas && pods().stream().allMatch(Readiness::isPodReady));
  }

  public void awaitAvailable() {
    Awaitility.await("operator available")
        .pollInterval(Duration.ofMillis(100))
        .until(() -> {
          var deployment =
              client.apps().deployments().inNamespace(namespace).withName(RELEASE).get();
          Integer available = deployment.getStatus().getAvailableReplicas();
          return available != null && available > 0;
        });
  }

  /** Of all operators. The cluster runs on this machine, so its processes are seen from here. */
  public static Stream<ProcessHandle> processes() {
    return ProcessHandle.allProcesses().filter(InstalledOperator::isOperator);
  }

  private static boolean isOperator(ProcessHandle process) {
    return process
        .info()
        .arguments()
        .map(a -> List.of(a).contains("/operator/nats-token-operator.jar"))
        .orElse(false);
  }

  /** What all operators of this run wrote out so far. */
  static synchronized List<String> outputs() {
    if (installed != null) {
      installed.keepOutputs();
    }
    return OperatorOutputs.all();
  }

  private void keepOutputs() {
    awaitAvailable();
    pods().forEach(this::keepLog);
    pods().stream().filter(Readiness::isPodReady).forEach(p -> OperatorOutputs.keep(metrics(p)));
  }

  public List<Pod> pods() {
    return client.pods().inNamespace(namespace).list().getItems();
  }

  void keepLog(Pod pod) {
    OperatorOutputs.keepLog(client, pod);
  }

  public static String metrics(Pod pod) {
    URI uri = URI.create("http://" + TestServers.host(pod) + ":8080/metrics");
    try (var body = uri.toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new AssertionError("no metrics", e);
    }
  }

  /** For one of its own: it is removed. */
  @Override
  public void close() {
    keepOutputs();
    release().uninstall();
  }
}
