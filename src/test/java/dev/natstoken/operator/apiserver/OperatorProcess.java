package dev.natstoken.operator.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.natstoken.operator.FreePorts;
import dev.natstoken.operator.compatibility.Build;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A build of the operator in its own JVM, started and observed only through public interfaces. */
final class OperatorProcess implements AutoCloseable {

  private final int metricsPort = FreePorts.next();
  private final Process process;

  /** Writes its log to target/operator-NAMESPACE/log, named after the first namespace. */
  OperatorProcess(Build build, String... namespaces) throws IOException {
    Path directory = Files.createDirectories(Path.of("target", "operator-" + namespaces[0]));
    Path kubeConfig = Files.writeString(directory.resolve("config"), ApiServer.get().kubeConfig());
    ProcessBuilder builder =
        new ProcessBuilder(
            System.getProperty("java.home") + "/bin/java",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "dev.natstoken.operator.OperatorMain");
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "CLASSPATH", build.classPath(),
                "KUBECONFIG", kubeConfig.toString(),
                "OPERATOR_WATCH_NAMESPACES", String.join(",", namespaces),
                "OPERATOR_METRICS_PORT", Integer.toString(metricsPort),
                "OPERATOR_PROBE_PORT", "0"));
    process =
        builder.redirectErrorStream(true).redirectOutput(directory.resolve("log").toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
  }

  String scrape() throws IOException {
    try (var body =
        URI.create("http://127.0.0.1:" + metricsPort + "/metrics").toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
