package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** What a user adds to the Secret that clients use. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SecretSpec(
    @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
        @JsonPropertyDescription(
            "Up to 32 additional labels for the Secret, which take precedence over"
                + " commonLabels. The operator's labels cannot be overridden.")
        Map<String, @Size(max = 63) @Pattern(UserMetadata.LABEL_VALUE) String> labels,
    @ValidationRule(value = UserMetadata.TEXT_RULE, message = UserMetadata.TEXT_MESSAGE)
        @ValidationRule(value = UserMetadata.KEYS_RULE, message = UserMetadata.KEYS_MESSAGE)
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
        Map<String, @Size(max = 8192) String> template) {

  static final SecretSpec EMPTY = new SecretSpec(null, null, null);

  public Map<String, String> labelsOrEmpty() {
    return labels == null ? Map.of() : labels;
  }

  public Map<String, String> annotationsOrEmpty() {
    return annotations == null ? Map.of() : annotations;
  }

  public Map<String, String> templateOrEmpty() {
    return template == null ? Map.of() : template;
  }
}
