package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** What became of the wish for a token. Names no token and no hash. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record NatsTokenAccessStatus(
    @JsonPropertyDescription("The metadata.generation that this status describes.")
        Long observedGeneration,
    @JsonPropertyDescription(
            "The Ready, Reconciling, Stalled and Paused conditions, which follow kstatus"
                + " conventions.")
        List<Condition> conditions,
    @JsonPropertyDescription(
            "Generation of the token in the Secret; compare with status.token.generation of"
                + " the NatsTokenAuth. Unset if there is no Secret.")
        Long tokenGeneration,
    @JsonPropertyDescription(
            "The Secret that workloads bind to through Service Binding. Unset if there is"
                + " no Secret.")
        NatsTokenAuthStatus.Binding binding) {

  static final NatsTokenAccessStatus NONE = new NatsTokenAccessStatus(null, null, null, null);

  public List<Condition> conditionsOrEmpty() {
    return conditions == null ? List.of() : conditions;
  }
}
