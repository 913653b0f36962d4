package dev.natstoken.operator.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads YAML and JSON as trees, and writes trees in a form that can be compared as text. */
public final class Documents {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

  private Documents() {}

  public static List<JsonNode> read(Path file) throws IOException {
    return parse(Files.readString(file));
  }

  public static List<JsonNode> parse(String yaml) {
    try (MappingIterator<JsonNode> documents =
        new YAMLMapper().readerFor(JsonNode.class).readValues(yaml)) {
      return documents.readAll().stream().filter(JsonNode::isObject).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void write(Path file, List<? extends JsonNode> documents) throws IOException {
    Files.write(file, documents.stream().map(document -> "---\n" + text(document)).toList());
  }

  public static ObjectNode tree(Object value) {
    return JSON.valueToTree(value);
  }

  /** One line of JSON with sorted keys. */
  public static String text(JsonNode node) {
    try {
      return JSON.writeValueAsString(node);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The kind and name of a Kubernetes object. */
  public static String name(JsonNode object) {
    return object.path("kind").asText() + "/" + object.at("/metadata/name").asText();
  }

  /** Adds one entry for each scalar, list and empty map. */
  public static void flatten(String path, JsonNode node, Map<String, String> entries) {
    if (node.isObject() && !node.isEmpty()) {
      node.properties().forEach(e -> flatten(path + "." + e.getKey(), e.getValue(), entries));
    } else if (!node.isMissingNode()) {
      entries.put(path, text(node));
    }
  }
}
