package dev.natstoken.operator.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import dev.natstoken.operator.config.OperatorConfig;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The interfaces that files and classes declare. CompatibilityIT checks the running operator. */
class CompatibilityTest {

  private static final Pattern CODE = Pattern.compile("`(\\w+)`");

  private final Build build = Build.EXAMINED;
  private final Map<String, String> entries = new TreeMap<>();

  @Test
  void crdSchemas() throws IOException {
    for (JsonNode crd : build.documents("crds")) {
      for (JsonNode version : crd.at("/spec/versions")) {
        String name = crd.at("/spec/names/kind").asText() + "/" + version.get("name").asText();
        entries.putAll(Schemas.fields(name, version.at("/schema/openAPIV3Schema")));
      }
    }
    Baseline.verify("crd-schemas", entries, Schemas::isCompatible);
  }

  @Test
  void crdNamesSubresourcesAndColumns() throws IOException {
    for (JsonNode crd : build.documents("crds")) {
      String name = crd.at("/metadata/name").asText();
      entries.put(name + " scope", crd.at("/spec/scope").asText());
      for (JsonNode names : crd.at("/spec/names")) {
        (names.isArray() ? names.valueStream() : Stream.of(names))
            .forEach(alias -> entries.put(name + " name " + alias.asText(), ""));
      }
      for (JsonNode version : crd.at("/spec/versions")) {
        String prefix = name + "/" + version.get("name").asText();
        entries.put(prefix + " served", version.path("served").asText());
        Documents.flatten(prefix + " subresources", version.path("subresources"), entries);
        for (JsonNode column : version.path("additionalPrinterColumns")) {
          entries.put(
              prefix + " column " + column.get("name").asText(), column.get("jsonPath").asText());
        }
      }
    }
    Baseline.verify("crd-names", entries);
  }

  @Test
  void helmSchema() throws IOException {
    JsonNode schema = Documents.read(build.chart().resolve("values.schema.json")).getFirst();
    Baseline.verify("helm-schema", Schemas.fields("schema", schema), Schemas::isCompatible);
  }

  @Test
  void helmDefaults() throws IOException {
    Documents.flatten(
        "values", Documents.read(build.chart().resolve("values.yaml")).getFirst(), entries);
    Baseline.verify("helm-defaults", entries);
  }

  /** Reads the tables that DocumentationIT generates from the code, and checks the classes too. */
  @Test
  void conditionsAndEventReasons() throws IOException {
    Set<String> strings = build.strings();
    String page = Baseline.RECORDING ? "docs/conditions.md" : "docs/reference/conditions.md";
    for (String line : Files.readAllLines(build.sources().resolve(page))) {
      String[] cells = line.split("\\s*\\|\\s*", -1);
      if (!line.matches("\\| \\[?`[A-Z].*") || !strings.containsAll(codes(cells[1]))) {
        continue;
      }
      String name = codes(cells[1]).getFirst();
      String second = cells[2].replace("`", "");
      switch (second) {
        case "Normal", "Warning" -> entries.put("event " + name, second);
        case "True", "False", "Unknown" ->
            codes(cells[3]).stream()
                .filter(reason -> strings.contains(reason) && !reason.equals("Stalled"))
                .forEach(
                    reason -> entries.put("condition " + name + " " + second + " " + reason, ""));
        default -> entries.put("condition Stalled True " + name, "");
      }
    }
    Baseline.verify("reasons", entries);
  }

  @Test
  void environmentVariablesAndTheirDefaults() throws Exception {
    build.strings().stream()
        .filter(text -> text.matches("OPERATOR_[A-Z_]+"))
        .forEach(name -> entries.put(name, ""));
    try (URLClassLoader loader = build.classLoader()) {
      Class<?> config =
          loader.loadClass(
              Baseline.RECORDING
                  ? "dev.natstoken.operator.config.OperatorConfig"
                  : OperatorConfig.class.getName());
      Object defaults = config.getMethod("from", Map.class).invoke(null, Map.of());
      for (var setting : config.getRecordComponents()) {
        String name = setting.getName().replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT);
        entries.replace("OPERATOR_" + name, String.valueOf(setting.getAccessor().invoke(defaults)));
      }
    }
    Baseline.verify("environment", entries);
  }

  @Test
  void publicJavaApi() throws Exception {
    try (URLClassLoader loader = build.classLoader()) {
      for (ClassModel model : build.classFiles()) {
        String name = model.thisClass().asInternalName().replace('/', '.');
        if (name.matches("dev\\.natstoken\\.operator\\.(api\\..*|OperatorMain)")
            && model.flags().has(AccessFlag.PUBLIC)) {
          addMembers(loader.loadClass(name));
          addDefaults(loader.loadClass(name));
        }
      }
    }
    Baseline.verify("java-api", entries);
  }

  private void addMembers(Class<?> type) throws IllegalAccessException {
    String name = shorten(type.getName()) + ": ";
    entries.put(name + "extends " + shorten(type.getGenericSuperclass()), "");
    for (var parent : type.getGenericInterfaces()) {
      entries.put(name + "implements " + shorten(parent.getTypeName()), "");
    }
    for (var constructor : type.getConstructors()) {
      entries.put(name + shorten(constructor.toGenericString()), "");
    }
    for (var method : type.getMethods()) {
      if (method.getDeclaringClass().equals(type)
          && !method.isSynthetic()
          && !method.getName().matches("equals|hashCode|toString")) {
        entries.put(name + shorten(method.toGenericString().replace(type.getName() + ".", "")), "");
      }
    }
    for (var field : type.getFields()) {
      if (field.getDeclaringClass().equals(type)) {
        // Callers compile the values of constants into their own classes.
        boolean constant =
            Modifier.isStatic(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType().equals(String.class));
        entries.put(
            name + shorten(field.toGenericString().replace(type.getName() + ".", "")),
            constant ? String.valueOf(field.get(null)) : "");
      }
    }
  }

  /** The CRDs declare no defaults: the operator takes them from these methods. */
  private void addDefaults(Class<?> type) throws ReflectiveOperationException {
    for (var method : type.getMethods()) {
      if (type.isRecord()
          && method.getName().endsWith("OrDefault")
          && method.getParameterCount() == 0
          && !method.getReturnType().isRecord()) {
        var constructor = type.getConstructors()[0];
        Object unset = constructor.newInstance(new Object[constructor.getParameterCount()]);
        entries.put(
            shorten(type.getName()) + ": result of " + method.getName(),
            String.valueOf(method.invoke(unset)));
      }
    }
  }

  private static String shorten(Object signature) {
    return String.valueOf(signature)
        .replaceAll("public |class |java\\.(lang|util)\\.|dev\\.natstoken\\.operator\\.api\\.", "");
  }

  private static List<String> codes(String cell) {
    return CODE.matcher(cell).results().map(match -> match.group(1)).toList();
  }
}
