package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/**
 * Compute resources of a container.
 *
 * <p>Before 1.34, Kubernetes ignores the maxLength of an int-or-string when it estimates CEL cost,
 * and rejects a rule that parses {@code self.requests[k]} in a loop. The rule therefore binds both
 * values to {@code p}. The keys of {@code p} must match the field names: the estimator then uses
 * the size limit of those fields (32), which also covers the longest quantity (24 characters).
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value =
        "!has(self.requests) || !has(self.limits) || self.requests.all(k, !(k in self.limits) ||"
            + " [{'requests': self.requests[k], 'limits': self.limits[k]}].all(p,"
            + " !isQuantity(string(p.requests)) || !isQuantity(string(p.limits)) ||"
            + " quantity(string(p.requests)).compareTo(quantity(string(p.limits))) <= 0))",
    message =
        "a request must not exceed the limit for the same resource. Decrease the"
            + " request or increase the limit")
public record ResourcesSpec(
    @JsonPropertyDescription(
            "Resources reserved for the container, such as {cpu: 500m, memory: 256Mi}. Must"
                + " not exceed limits.")
        Map<String, Quantity> requests,
    @JsonPropertyDescription("Maximum resources that the container can use, such as {memory: 1Gi}.")
        Map<String, Quantity> limits) {

  static final ResourcesSpec EMPTY = new ResourcesSpec(null, null);

  public Map<String, Quantity> requestsOrEmpty() {
    return requests == null ? Map.of() : requests;
  }

  public Map<String, Quantity> limitsOrEmpty() {
    return limits == null ? Map.of() : limits;
  }
}
