package dev.natstoken.operator;

import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when the cluster supports the admission policy but does not have it. Manifests that must
 * install on Kubernetes 1.29 cannot include the policy, so it is easy to miss on a newer cluster.
 *
 * @param name name of the ValidatingAdmissionPolicyBinding
 */
public record AdmissionPolicyCheck(KubernetesClient client, String name) {

  private static final Logger log = LoggerFactory.getLogger(AdmissionPolicyCheck.class);
  private static final String API = "admissionregistration.k8s.io/v1";
  private static final String BINDINGS = "validatingadmissionpolicybindings";

  /** Checks now and then hourly, because the cluster can be upgraded while the operator runs. */
  void start() {
    Runnable check = () -> warning().ifPresent(log::warn);
    var _ =
        ForkJoinPool.commonPool()
            .scheduleWithFixedDelay(() -> Thread.startVirtualThread(check), 0, 1, TimeUnit.HOURS);
  }

  /** Returns the warning, or nothing if the policy is installed or the cluster cannot have one. */
  public Optional<String> warning() {
    try {
      if (!isSupported() || client.raw("/apis/" + API + "/" + BINDINGS + "/" + name) != null) {
        return Optional.empty();
      }
      return Optional.of(
          "Admission policy "
              + name
              + " is not installed: users who can write a NatsTokenAuth can reference Secrets that"
              + " they cannot read. Apply the release's admission-policy manifest, or run helm"
              + " upgrade; see docs/reference/rbac.md");
    } catch (KubernetesClientException e) {
      return Optional.of("Could not check admission policy " + name + ": " + e.getMessage());
    }
  }

  private boolean isSupported() {
    APIResourceList api = client.getApiResources(API);
    return api != null && api.getResources().stream().anyMatch(r -> r.getName().equals(BINDINGS));
  }
}
