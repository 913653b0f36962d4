package dev.natstoken.operator.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares OpenAPI and JSON schemas field by field. */
final class Schemas {

  /** CEL rules are checked by applying released resources, not by their text. */
  private static final Set<String> IGNORED =
      Set.of(
          "description",
          "title",
          "examples",
          "$comment",
          "$schema",
          "$defs",
          "x-kubernetes-validations");

  private Schemas() {}

  /** Maps the path of each field to its constraints. */
  static Map<String, String> fields(String name, JsonNode schema) {
    Map<String, String> fields = new TreeMap<>();
    collect(name, schema, schema, fields);
    return fields;
  }

  private static void collect(
      String path, JsonNode node, JsonNode root, Map<String, String> fields) {
    ObjectNode constraints = node.deepCopy();
    while (constraints.has("$ref")) {
      root.at(constraints.remove("$ref").asText().substring(1))
          .properties()
          .forEach(e -> constraints.putIfAbsent(e.getKey(), e.getValue()));
    }
    constraints.remove(IGNORED);
    constraints
        .path("properties")
        .properties()
        .forEach(e -> collect(path + "." + e.getKey(), e.getValue(), root, fields));
    constraints.remove("properties");
    for (String keyword : List.of("items", "additionalProperties")) {
      if (constraints.path(keyword).isObject()) {
        collect(
            path + (keyword.equals("items") ? "[]" : ".*"), constraints.get(keyword), root, fields);
        constraints.put(keyword, "schema");
      }
    }
    for (String keyword : List.of("anyOf", "allOf")) {
      JsonNode parts = constraints.path(keyword);
      for (int i = 0; i < parts.size(); i++) {
        collect(path + "(" + keyword + i + ")", parts.get(i), root, fields);
        constraints.put(keyword, parts.size());
      }
    }
    fields.put(path, Documents.text(constraints));
  }

  /** Whether a field still accepts every value that it did, and has the same default. */
  static boolean isCompatible(String released, String current) {
    if (released.equals(current)) {
      return true;
    }
    JsonNode before = Documents.parse(released).getFirst();
    JsonNode now = Documents.parse(current).getFirst();
    return Stream.concat(before.properties().stream(), now.properties().stream())
        .map(Map.Entry::getKey)
        .allMatch(key ->
            before.path(key).equals(now.path(key))
                || isRelaxed(key, before.path(key), now.path(key)));
  }

  private static boolean isRelaxed(String keyword, JsonNode before, JsonNode now) {
    boolean dropped = now.isMissingNode();
    boolean existed = !before.isMissingNode();
    return switch (keyword) {
      case "maximum", "maxLength", "maxItems", "maxProperties", "anyOf" ->
          dropped || (existed && now.asDouble() >= before.asDouble());
      case "minimum", "minLength", "minItems", "minProperties" ->
          dropped || (existed && now.asDouble() <= before.asDouble());
      case "enum", "type" -> dropped || (existed && values(now).containsAll(values(before)));
      case "required" -> dropped || values(before).containsAll(values(now));
      case "pattern", "format", "not", "uniqueItems" -> dropped;
      case "nullable", "x-kubernetes-preserve-unknown-fields" -> now.asBoolean();
      case "additionalProperties" -> dropped || now.asBoolean();
      default -> false;
    };
  }

  private static List<JsonNode> values(JsonNode node) {
    return node.isArray() ? node.valueStream().toList() : List.of(node);
  }
}
