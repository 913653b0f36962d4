package dev.natstoken.operator.clients;

import dev.natstoken.operator.Suite;
import java.nio.file.Path;
import java.util.List;

/** The programs in docs/examples/clients. Each answers on the subject greet. */
enum Example {
  JAVA("Java"),
  GO("Go"),
  PYTHON("Python"),
  JAVASCRIPT("JavaScript"),
  RUST("Rust"),
  SPRING("Spring"),
  QUARKUS("Quarkus");

  private static final String SOURCES = "docs/examples/clients/";

  private final String title;

  Example(String title) {
    this.title = title;
  }

  /** All examples in the full suite; otherwise those that are quick to build. */
  static List<Example> tested() {
    return Suite.isFull() ? List.of(values()) : List.of(JAVA, GO);
  }

  String answer() {
    return "Hello from " + title;
  }

  /** Those in Java and Python run as they stand there, the others are built of it. */
  List<String> command() {
    return switch (this) {
      case JAVA -> ClientLibrary.java(SOURCES + "java/Greeter.java");
      case GO -> List.of(ClientLibrary.built("go/greeter"));
      case PYTHON ->
          List.of(ClientLibrary.built("python/bin/python"), SOURCES + "python/greeter.py");
      case JAVASCRIPT -> List.of("node", ClientLibrary.built("javascript/greeter.mjs"));
      case RUST -> List.of(ClientLibrary.built("rust/greeter"));
      case SPRING -> jar("greeter-spring");
      case QUARKUS -> jar("greeter-quarkus");
    };
  }

  /** A program that {@code dev/tools} built with Maven. */
  static List<String> jar(String name) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String jar = Path.of(System.getProperty("tools.bin", "tools.bin-is-not-set"), name).toString();
    return List.of(java, "-Xmx64m", "-XX:TieredStopAtLevel=1", "-jar", jar);
  }
}
