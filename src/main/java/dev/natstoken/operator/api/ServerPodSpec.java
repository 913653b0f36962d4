package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;

/** How the server pods are placed and marked; what runs in them is not for the user to change. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "!has(self.runAsUser) || !has(self.userFromPlatform) || !self.userFromPlatform",
    message =
        "pod.runAsUser cannot be combined with pod.userFromPlatform. Remove one of the"
            + " two fields")
public record ServerPodSpec(
    @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional labels for the pods. The operator's labels cannot be"
                + " overridden.")
        Map<String, @Size(max = 63) @Pattern(UserMetadata.LABEL_VALUE) String> labels,
    @ValidationRule(value = UserMetadata.TEXT_RULE, message = UserMetadata.TEXT_MESSAGE)
        @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional annotations for the pods, with at most 16384 characters in"
                + " total. The operator's annotations cannot be overridden.")
        Map<String, @Size(max = 4096) String> annotations,
    @Nullable
        @JsonPropertyDescription(
            "Resource requests and limits of the server container. A memory limit also sets"
                + " GOMEMLIMIT to 90% of the limit, which reduces the risk of an OOM kill."
                + " Default: none.")
        ResourcesSpec resources,
    @ValidationRule(
            value = UserMetadata.WELL_FORMED_RULE,
            message = UserMetadata.WELL_FORMED_MESSAGE)
        @JsonPropertyDescription("Up to 32 labels that a node must have to run a server.")
        Map<String, @Size(max = 63) @Pattern(UserMetadata.LABEL_VALUE) String> nodeSelector,
    @Size(max = 32)
        @JsonPropertyDescription("Up to 32 tolerations, in the same format as in a Pod.")
        List<Toleration> tolerations,
    @Nullable
        @JsonPropertyDescription(
            "Node affinity, pod affinity and pod anti-affinity, in the same format as in a"
                + " Pod.")
        Affinity affinity,
    @Size(max = 8)
        @JsonPropertyDescription(
            "Up to 8 topology spread constraints, in the same format as in a Pod. A"
                + " constraint without a labelSelector selects this resource's servers. An empty"
                + " list sets no constraint. Default: spread across nodes where possible"
                + " (kubernetes.io/hostname, ScheduleAnyway).")
        List<TopologySpreadConstraint> topologySpreadConstraints,
    @Size(max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription(
            "PriorityClass of the pods. Default: the cluster's default priority.")
        String priorityClassName,
    @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription(
            "ServiceAccount of the pods, for image pull secrets and identity-based"
                + " policies. Its API token is not mounted. Default: the ServiceAccount named"
                + " default.")
        String serviceAccountName,
    @Min(1)
        @Max(2147483647)
        @JsonPropertyDescription(
            "User and group ID that runs the servers and owns their volumes. Cannot be 0"
                + " (root) or be combined with userFromPlatform. Default: 1000.")
        Integer runAsUser,
    @JsonPropertyDescription(
            "Leaves user and group IDs unset so that the platform can assign them, as"
                + " OpenShift requires. On other platforms the image must then specify a non-root"
                + " user, which the official nats image does not. Default: false.")
        Boolean userFromPlatform) {

  static final ServerPodSpec EMPTY =
      new ServerPodSpec(null, null, null, null, null, null, null, null, null, null, null);

  private static final int USER = 1000;

  public Map<String, String> labelsOrEmpty() {
    return labels == null ? Map.of() : labels;
  }

  public Map<String, String> annotationsOrEmpty() {
    return annotations == null ? Map.of() : annotations;
  }

  public ResourcesSpec resourcesOrEmpty() {
    return resources == null ? ResourcesSpec.EMPTY : resources;
  }

  public Map<String, String> nodeSelectorOrEmpty() {
    return nodeSelector == null ? Map.of() : nodeSelector;
  }

  /** Null also for one that says nothing: server-side apply turns an emptied object into null. */
  public Affinity affinityOrNull() {
    boolean empty =
        affinity == null
            || (isEmpty(affinity.getNodeAffinity(), new NodeAffinity())
                && isEmpty(affinity.getPodAffinity(), new PodAffinity())
                && isEmpty(affinity.getPodAntiAffinity(), new PodAntiAffinity()));
    return empty ? null : affinity;
  }

  private static boolean isEmpty(Object part, Object empty) {
    return part == null || part.equals(empty);
  }

  /** Spelled out: by server-side apply alone a pod template would not lose its account again. */
  public String serviceAccountNameOrDefault() {
    return serviceAccountName == null ? "default" : serviceAccountName;
  }

  /** Null where the platform decides. */
  public Long userOrNull() {
    if (Boolean.TRUE.equals(userFromPlatform)) {
      return null;
    }
    return (long) (runAsUser == null ? USER : runAsUser);
  }

  public List<Toleration> tolerationsOrEmpty() {
    return tolerations == null ? List.of() : tolerations;
  }
}
