package dev.natstoken.operator.kube;

import dev.natstoken.operator.api.PodMonitorSpec;
import dev.natstoken.operator.desired.PodMonitor;
import dev.natstoken.operator.desired.ServersPodMonitor;
import dev.natstoken.operator.memory.BoundedMap;
import dev.natstoken.operator.memory.RecentAnswers;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps the PodMonitor of a resource, in Kubernetes clusters that may not know the kind: it is not
 * watched, since a watch of a kind that comes or goes would fail.
 *
 * <ol>
 *   <li>One that is wanted is read at every look, and written if it differs.
 *   <li>One that is not wanted is looked for once, and then known to be absent until it is wanted.
 *   <li>One that was never wanted since the start is not looked for where the API server did not
 *       know the kind a minute ago: nobody has made it since.
 *   <li>Where the API server does not know the kind, that is said, and nothing else.
 * </ol>
 */
public final class PodMonitors {

  static final String NO_SUCH_KIND =
      "spec.monitoring.podMonitor has no effect because the cluster does not serve "
          + PodMonitor.API_VERSION
          + " (install Prometheus Operator)";

  /** So long a kind that is not there counts as not there. */
  private static final Duration UNKNOWN = Duration.ofMinutes(1);

  private final BoundedMap<String, Boolean> absent = new BoundedMap<>();
  private final RecentAnswers<String, Boolean> unknown = new RecentAnswers<>(UNKNOWN);

  /**
   * Brings that of a resource to what its spec says.
   *
   * @return what the user should know, if anything
   */
  public Optional<String> follow(Reconciliation about) {
    KubernetesClient client = about.context().getClient();
    String uid = about.owner().uid();
    Optional<PodMonitorSpec> wanted = about.spec().podMonitor();
    if (wanted.isEmpty()) {
      if (absent.get(uid).map(known -> !known).orElseGet(() -> !isUnknown(client, about.now()))) {
        about.deleter().removeIfAllowed(PodMonitor.class, about.owner().names().podMonitor());
      }
      absent.put(uid, true);
      return Optional.empty();
    }
    absent.put(uid, false);
    if (!isServed(client)) {
      return Optional.of(NO_SUCH_KIND);
    }
    about
        .applier()
        .apply(
            PodMonitor.class,
            ServersPodMonitor.desired(about.owner(), wanted.get()),
            about.owner()::controlsOrLeft);
    return Optional.empty();
  }

  /** Asked once for all resources that a start looks at; who gets no answer asks for the object. */
  private boolean isUnknown(KubernetesClient client, Instant now) {
    Optional<Boolean> known = unknown.get(PodMonitor.API_VERSION, now);
    if (known.isPresent()) {
      return known.get();
    }
    boolean answer;
    try {
      answer = !isServed(client);
    } catch (KubernetesClientException e) {
      answer = false;
    }
    unknown.put(PodMonitor.API_VERSION, answer, now);
    return answer;
  }

  private static boolean isServed(KubernetesClient client) {
    APIResourceList served = client.getApiResources(PodMonitor.API_VERSION);
    return served != null
        && served.getResources().stream().map(APIResource::getKind).anyMatch("PodMonitor"::equals);
  }
}
