package dev.natstoken.operator.api;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.Map;

/**
 * What {@code kubectl explain} says of the types that the spec and the status borrow from
 * Kubernetes, whose Java classes carry no descriptions. A name means the same wherever it stands.
 */
final class BorrowedDescriptions {

  private static final Map<String, String> WORDS =
      Map.ofEntries(
          Map.entry(
              "spec", "Desired state of the NATS servers and their token. An empty spec is valid."),
          Map.entry(
              "status", "Observed state, reported by the operator. Contains no token or hash."),
          Map.entry(
              "ipBlock", "Selects a range of IP addresses. Cannot be combined with selectors."),
          Map.entry("cidr", "IP range in CIDR notation, such as 10.0.0.0/8 or fd00::/8."),
          Map.entry("except", "CIDR ranges to exclude from cidr."),
          Map.entry(
              "namespaceSelector",
              "Selects namespaces by label. An empty selector matches all namespaces. An"
                  + " accompanying pod selector applies within the selected namespaces."),
          Map.entry("podSelector", "Selects pods by label. An empty selector matches all pods."),
          Map.entry("labelSelector", "Selects the pods that this rule considers, by label."),
          Map.entry("matchLabels", "Labels that a selected object must all have."),
          Map.entry("matchExpressions", "Label requirements, all of which must be met."),
          Map.entry("matchFields", "Node field requirements, all of which must be met."),
          Map.entry("key", "Key of the label, field or taint to match."),
          Map.entry("operator", "Comparison to apply to the key and its value."),
          Map.entry("values", "Values to compare with. Omit for Exists and DoesNotExist."),
          Map.entry("value", "Taint value to match. Omit for the Exists operator."),
          Map.entry("effect", "Taint effect to match. Default: all effects."),
          Map.entry(
              "tolerationSeconds",
              "Seconds until a NoExecute taint evicts the pod. Default: no eviction."),
          Map.entry("nodeAffinity", "Rules that select the nodes for the server pods."),
          Map.entry("podAffinity", "Rules that place the server pods near other pods."),
          Map.entry("podAntiAffinity", "Rules that keep the server pods away from other pods."),
          Map.entry(
              "requiredDuringSchedulingIgnoredDuringExecution",
              "Rules that must be met to schedule a pod. Running pods are unaffected."),
          Map.entry(
              "preferredDuringSchedulingIgnoredDuringExecution",
              "Weighted rules that the scheduler meets if possible."),
          Map.entry("nodeSelectorTerms", "Node selector terms, at least one of which must match."),
          Map.entry("preference", "Selects the preferred nodes."),
          Map.entry("podAffinityTerm", "The pods and topology that this preference applies to."),
          Map.entry("weight", "Relative weight of this preference, from 1 to 100."),
          Map.entry(
              "namespaces",
              "Namespaces in which to match pods. Default: this namespace, unless"
                  + " namespaceSelector is set."),
          Map.entry(
              "topologyKey", "Node label whose values define the topology domains, such as zones."),
          Map.entry(
              "matchLabelKeys",
              "Label keys whose values must be equal on the new pod and matched pods."),
          Map.entry(
              "mismatchLabelKeys",
              "Label keys whose values must differ between the new pod and matched pods."),
          Map.entry(
              "maxSkew", "Maximum difference in pod count between topology domains; at least 1."),
          Map.entry(
              "minDomains", "Minimum number of topology domains to spread across. Default: 1."),
          Map.entry(
              "whenUnsatisfiable",
              "Whether a pod that would violate the constraint stays Pending (DoNotSchedule)"
                  + " or is scheduled (ScheduleAnyway)."),
          Map.entry(
              "nodeAffinityPolicy",
              "Whether the skew calculation excludes (Honor) or includes (Ignore) nodes that"
                  + " do not match the pod's node affinity or selector. Default: Honor."),
          Map.entry(
              "nodeTaintsPolicy",
              "Whether the skew calculation excludes (Honor) or includes (Ignore) nodes with"
                  + " taints that the pod does not tolerate. Default: Ignore."),
          Map.entry("type", "Condition type, such as Ready."),
          Map.entry("reason", "Machine-readable cause of the condition's status."),
          Map.entry("message", "Human-readable explanation of the condition."),
          Map.entry("lastTransitionTime", "Time of the last status change (UTC, RFC 3339)."),
          Map.entry(
              "observedGeneration", "The metadata.generation that this condition describes."));

  private static final String CONDITION_STATUS = "True, False or Unknown.";

  private BorrowedDescriptions() {}

  /** Describes whatever has no description yet. */
  static void complete(JSONSchemaProps schema) {
    schema.getProperties().forEach(BorrowedDescriptions::complete);
    if (schema.getItems() != null) {
      complete(schema.getItems().getSchema());
    }
  }

  private static void complete(String name, JSONSchemaProps field) {
    if (field.getDescription() == null) {
      boolean ofCondition = name.equals("status") && "string".equals(field.getType());
      field.setDescription(ofCondition ? CONDITION_STATUS : WORDS.get(name));
    }
    complete(field);
  }
}
