package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The token that clients need. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record TokenSpec(
    @JsonPropertyDescription(
            "Reads the token from a Secret that you manage. The operator does not modify"
                + " that Secret, and clients still use the one in status.token.secretName."
                + " Default: the operator generates a random 256-bit token.")
        ExistingSecret existingSecret,
    @Min(4)
        @Max(14)
        @JsonPropertyDescription(
            "The bcrypt cost of the token hash in the server configuration, from 4 to 14. A"
                + " higher cost uses more server CPU for every login and does not make a generated"
                + " token safer. Default: 4 for a generated token, 10 for a token that you supply.")
        Integer bcryptCost,
    @JsonPropertyDescription(
            "Whether the token Secret is deleted (Delete) or kept (Retain) when this"
                + " resource is deleted. Default: Delete.")
        DeletionPolicy deletionPolicy,
    @Nullable
        @JsonPropertyDescription(
            "Additional labels, annotations and templated keys for the token Secret.")
        SecretSpec secret) {

  static final TokenSpec EMPTY = new TokenSpec(null, null, null, null);

  /** What becomes of the token Secret when the resource is deleted. */
  public enum DeletionPolicy {
    Delete,
    Retain
  }

  /** Key of a Secret in the same namespace. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record ExistingSecret(
      @Required
          @Size(min = 1, max = 253)
          @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
          @JsonPropertyDescription("Name of a Secret in the namespace of this resource.")
          String name,
      @Size(min = 1, max = 253)
          @Pattern("^[-._a-zA-Z0-9]+$")
          @JsonPropertyDescription("Key in the Secret that contains the token. Default: token.")
          String key) {

    public String keyOrDefault() {
      return key == null ? "token" : key;
    }
  }

  public SecretSpec secretOrDefault() {
    return secret == null ? SecretSpec.EMPTY : secret;
  }

  public DeletionPolicy deletionPolicyOrDefault() {
    return deletionPolicy == null ? DeletionPolicy.Delete : deletionPolicy;
  }
}
