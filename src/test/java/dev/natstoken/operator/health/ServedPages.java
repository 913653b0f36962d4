package dev.natstoken.operator.health;

import dev.natstoken.operator.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A server of pages that a test changes, and who comes to it. */
final class ServedPages implements AutoCloseable {

  private final List<Socket> held = new ArrayList<>();
  private final HttpClient client = HttpClient.newBuilder().connectTimeout(Patience.LIMIT).build();
  private final HealthServer server;
  Answer live = Answer.ok("ok\n");
  boolean ready = true;
  String metrics = "a_metric 1\n";

  /** The server's clock. No connection expires unless a test advances it. */
  volatile Instant now = Instant.EPOCH;

  ServedPages() {
    try {
      server = new HealthServer(0, 0, () -> live, () -> ready, () -> metrics, () -> now);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int probePort() {
    return server.probePort();
  }

  int metricsPort() {
    return server.metricsPort();
  }

  /** A connection that has said this, and goes on only if the test does. */
  Socket hold(int port, String begun) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    held.add(socket);
    socket.getOutputStream().write(begun.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
    return send(request(port, path).build());
  }

  HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
    return client.send(request, HttpResponse.BodyHandlers.ofString());
  }

  static HttpRequest.Builder request(int port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(Patience.LIMIT);
  }

  @Override
  public void close() throws IOException {
    server.close();
    client.close();
    for (Socket socket : held) {
      socket.close();
    }
  }
}
