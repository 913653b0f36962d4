package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** Which token is wanted, and the Secret that is to hold it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record NatsTokenAccessSpec(
    @Required
        @JsonPropertyDescription(
            "The NatsTokenAuth whose token is copied. Its spec.allowedNamespaces must allow this"
                + " namespace, even if both resources are in the same namespace.")
        AuthRef authRef,
    @Size(min = 1, max = 245)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription(
            "Name of the Secret to create in this namespace. An unrelated Secret with the"
                + " same name is not overwritten. Default: the name of this resource.")
        String secretName,
    @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional labels for the Secret. The operator's labels cannot be"
                + " overridden.")
        Map<String, @Size(max = 63) @Pattern(UserMetadata.LABEL_VALUE) String> labels,
    @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @ValidationRule(value = UserMetadata.TEXT_RULE, message = UserMetadata.TEXT_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional annotations for the Secret, with at most 16384 characters"
                + " in total.")
        Map<String, @Size(max = 4096) String> annotations,
    @ValidationRule(value = TemplateRules.TEXT_RULE, message = TemplateRules.TEXT_MESSAGE)
        @ValidationRule(value = TemplateRules.KEYS_RULE, message = TemplateRules.KEYS_MESSAGE)
        @ValidationRule(
            value = TemplateRules.RESERVED_RULE,
            message = TemplateRules.RESERVED_MESSAGE)
        @ValidationRule(
            value = TemplateRules.PLACEHOLDERS_RULE,
            message = TemplateRules.PLACEHOLDERS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional Secret keys, each with a template for its value. The"
                + " placeholders {{token}}, {{servers}}, {{url}}, {{host}} and {{port}} expand to"
                + " the Secret keys of the same name, and {{ca}} to ca.crt. Limited to 16384"
                + " characters in total, and to 256 KiB after expansion.")
        Map<String, @Size(max = 8192) String> template,
    @JsonPropertyDescription(
            "Stops the operator from creating, updating or repairing the Secret. The Secret"
                + " is still deleted if the NatsTokenAuth no longer allows this namespace."
                + " Default: false.")
        Boolean paused) {

  static final NatsTokenAccessSpec EMPTY =
      new NatsTokenAccessSpec(new AuthRef("", ""), null, null, null, null, null);

  /** A NatsTokenAuth, mostly of another namespace. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record AuthRef(
      @Required
          @Size(min = 1, max = 63)
          @Pattern(AllowedNamespaces.NAME)
          @JsonPropertyDescription("Namespace of the NatsTokenAuth.")
          String namespace,
      @Required
          @Size(min = 1, max = 47)
          @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$")
          @JsonPropertyDescription("Name of the NatsTokenAuth.")
          String name) {

    /** As in a message. */
    public String text() {
      return namespace + "/" + name;
    }
  }

  public Map<String, String> labelsOrEmpty() {
    return labels == null ? Map.of() : labels;
  }

  public Map<String, String> annotationsOrEmpty() {
    return annotations == null ? Map.of() : annotations;
  }

  public Map<String, String> templateOrEmpty() {
    return template == null ? Map.of() : template;
  }

  public boolean pausedOrDefault() {
    return Boolean.TRUE.equals(paused);
  }
}
