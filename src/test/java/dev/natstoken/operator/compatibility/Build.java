package dev.natstoken.operator.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.natstoken.operator.OperatorMain;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.StringEntry;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The sources and classes to examine: the working tree's, or the release's while recording. */
public record Build(Path sources, Path classes, String classPath) {

  public static final Build EXAMINED = Baseline.RECORDING ? release() : workingTree();

  private static Build workingTree() {
    URL classes = OperatorMain.class.getProtectionDomain().getCodeSource().getLocation();
    return new Build(
        Path.of("."),
        Path.of(URI.create(classes.toString())),
        System.getProperty("java.class.path"));
  }

  private static Build release() {
    Path sources =
        Path.of(
            run("dev/released-image", "--only", "program", Baseline.RELEASE)
                .lines()
                .toList()
                .getLast());
    return new Build(
        sources, sources.resolve("target/classes"), sources + "/target/nats-token-operator.jar");
  }

  Path chart() {
    return sources.resolve("helm/nats-token-operator");
  }

  public List<JsonNode> renderChart(Path values) {
    return Documents.parse(
        run(
            System.getProperty("tools.bin") + "/helm4",
            "template",
            "tokens",
            chart().toString(),
            "--namespace=chart",
            "--kube-version=" + System.getProperty("kubernetes.version"),
            "--values=" + values));
  }

  /** The documents of all YAML files directly in this directory of the sources. */
  public List<JsonNode> documents(String directory) throws IOException {
    List<JsonNode> documents = new ArrayList<>();
    try (var files = Files.list(sources.resolve(directory))) {
      for (Path file : files.filter(f -> f.toString().matches(".*\\.ya?ml")).sorted().toList()) {
        documents.addAll(Documents.read(file));
      }
    }
    return documents;
  }

  URLClassLoader classLoader() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  List<ClassModel> classFiles() throws IOException {
    List<ClassModel> models = new ArrayList<>();
    try (var files = Files.walk(classes)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
        models.add(ClassFile.of().parse(file));
      }
    }
    return models;
  }

  /** All string literals and names of enum constants, in whichever class they are. */
  Set<String> strings() throws IOException {
    Set<String> strings = new HashSet<>();
    for (ClassModel model : classFiles()) {
      for (var entry : model.constantPool()) {
        if (entry instanceof StringEntry string) {
          strings.add(string.stringValue());
        }
      }
    }
    return strings;
  }

  private static String run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertThat(process.onExit().join().exitValue()).as("%s", output).isZero();
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
