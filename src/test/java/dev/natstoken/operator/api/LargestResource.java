package dev.natstoken.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Builds a valid resource in which every list and map has the maximum size that the CRD allows. Map
 * keys and most strings in collections also have their maximum length, which determines the runtime
 * cost of CEL rules. Other values come from an example that sets every field.
 */
public final class LargestResource {

  private static final int DNS_NAME = 253;
  private static final int LABEL_NAME = 63;

  private LargestResource() {}

  /** A NatsTokenAuth named "largest". */
  public static GenericKubernetesResource auth(String namespace) {
    return build(NatsTokenAuth.class, "every-field.yaml", namespace);
  }

  /** A NatsTokenAccess named "largest". */
  public static GenericKubernetesResource access(String namespace) {
    return build(NatsTokenAccess.class, "access-every-field.yaml", namespace);
  }

  private static GenericKubernetesResource build(Class<?> kind, String file, String namespace) {
    JsonNode schema =
        read(Path.of("crds", HasMetadata.getFullResourceName(kind) + "-v1.yml"))
            .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
    JsonNode example = read(Path.of("src/test/resources/valid", file));
    var resource = Serialization.unmarshal(example.toString(), GenericKubernetesResource.class);
    resource.getMetadata().setName("largest");
    resource.getMetadata().setNamespace(namespace);
    resource.setAdditionalProperty("spec", object(schema, example.get("spec"), 0));
    return resource;
  }

  private static Object value(String name, JsonNode schema, JsonNode example, int index) {
    if (schema.has("items")) {
      return IntStream.range(0, schema.required("maxItems").asInt())
          .mapToObj(i -> value(name, schema.get("items"), MissingNode.getInstance(), i))
          .toList();
    } else if (schema.has("additionalProperties")) {
      return map(name, schema);
    } else if (schema.has("properties")) {
      return object(schema, example, index);
    }
    return example.isMissingNode() ? scalar(name, schema, index) : example;
  }

  private static Map<String, Object> object(JsonNode schema, JsonNode example, int index) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (var field : schema.get("properties").properties()) {
      String name = field.getKey();
      fields.put(name, value(name, field.getValue(), example.path(name), index));
    }
    // These two contain no collection, and cannot be combined with fields that do.
    fields.keySet().removeAll(List.of("serverRef", "existingSecret"));
    if (fields.containsKey("ipBlock")) {
      // A peer has either an ipBlock or selectors.
      fields.keySet().removeIf(name -> name.equals("ipBlock") != (index == 0));
    }
    return fields;
  }

  private static Map<String, Object> map(String name, JsonNode schema) {
    int size = schema.required("maxProperties").asInt();
    Map<String, Object> entries = new LinkedHashMap<>();
    for (int i = 0; i < size; i++) {
      String key = text(DNS_NAME, i) + (name.equals("template") ? "" : "/" + text(LABEL_NAME, i));
      entries.put(
          key,
          name.equals("annotations") || name.equals("template")
              ? text(UserMetadata.MOST_TEXT / size - key.length(), i)
              : scalar(name, schema.get("additionalProperties"), i));
    }
    return entries;
  }

  private static Object scalar(String name, JsonNode schema, int index) {
    if (schema.has("enum")) {
      return schema.get("enum").get(index % schema.get("enum").size());
    } else if (schema.path("type").asText().equals("integer")) {
      return 1;
    }
    return switch (name) {
      case "requests", "limits" -> "123456789012.123456789Ki";
      case "cidr", "except", "loadBalancerSourceRanges" -> "10." + index + ".0.0/16";
      case "allowedOrigins" -> "https://" + text(DNS_NAME, index) + ":65535";
      case "interval", "overlap", "duration" -> "24h";
      case "start" -> "02:00";
      case "timeZone" -> "UTC";
      case "surge" -> true;
      default -> text(schema.required("maxLength").asInt(), index);
    };
  }

  private static String text(int length, int index) {
    return "a".repeat(length - 2) + "%02d".formatted(index);
  }

  private static JsonNode read(Path file) {
    try {
      return Serialization.unmarshal(Files.readString(file), JsonNode.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
