package dev.natstoken.operator.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.natstoken.operator.FullSuite;
import dev.natstoken.operator.InThread;
import dev.natstoken.operator.api.NatsTokenAuthStatus;
import dev.natstoken.operator.clients.ClientLibrary;
import dev.natstoken.operator.clients.ClientProcess;
import dev.natstoken.operator.clients.ConnectWith;
import dev.natstoken.operator.clients.Place;
import dev.natstoken.operator.clients.Traffic;
import dev.natstoken.operator.status.Conditions;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A rotation under the traffic of real clients with the default options of their libraries. */
@EndToEnd
@Isolated("It counts lost requests, and what runs beside it costs some.")
@Order(Integer.MAX_VALUE)
@FullSuite
class RotationE2E {

  /**
   * What docs/tasks/rotate-tokens.md promises of each client: one lost request for so many, or
   * begun.
   */
  private static final int SENT_FOR_ONE_LOST = 2000;

  /** So that one request in 2,000 means something for each client: 20 requests/s, and a margin. */
  private static final int REQUESTS = 2100;

  /**
   * So many of each library and token: what is counted is who asks. A server that goes sends one
   * client away every half second to second, so that two responders were both on their way once.
   */
  private static final int RESPONDERS = 2;

  /**
   * Of each client that is there from the beginning; docs/reference/performance.md has 100, for
   * 1,000 in all.
   */
  private static final int CONNECTIONS = Integer.getInteger("rotation.connections", 1);

  private final InstalledOperator operator = InstalledOperator.get();

  /**
   * One is the default. The table in docs/tasks/rotate-tokens.md is of runs with one or two of 1 to
   * 5.
   */
  private static final List<Integer> SIZES =
      Stream.of(System.getProperty("rotation.replicas", "1,3").split(","))
          .map(Integer::valueOf)
          .toList();

  /** Side by side, for each waits most of its time. */
  @Test
  void nobodyIsCutOffWhileBothTokensWork(@TempDir Path folder, TestReporter reporter) {
    List<CompletableFuture<Void>> rotations =
        SIZES.stream()
            .map(size -> InThread.run(() -> rotate(size, folder.resolve("of-" + size), reporter)))
            .toList();
    assertAll(rotations.stream().map(rotation -> rotation::join));
  }

  private void rotate(int replicas, Path folder, TestReporter reporter) {
    List<ClientProcess> running = new ArrayList<>();
    try (TestServers servers = new TestServers(operator)) {
      servers.apply(spec(replicas, "1h"));
      servers.awaitReady();
      Place place = place(servers, folder.resolve("logs"));
      Path former = folder.resolve("former");
      SecretFolder.write(former, servers.secret(TestServers.TOKEN_SECRET));
      Path service = folder.resolve("service");
      SecretFolder.writeWithService(service, servers.secret(TestServers.TOKEN_SECRET));
      String formerToken = servers.token();

      FirstConnects first = new FirstConnects(place, folder, servers);
      Map<String, Traffic> results = new LinkedHashMap<>();
      try (PhaseTimes times = new PhaseTimes(servers)) {
        running.addAll(responders(place, former, "former"));
        Place many = place.connecting(CONNECTIONS);
        Map<String, ClientProcess> clients = clients(many, former, "list");
        clients.putAll(clients(many, service, "Service"));
        running.addAll(clients.values());
        first.in("before");
        Instant requested = Instant.now();
        servers.requestRotation("1");
        servers.awaitStatus(s -> phase(s).equals("Split"));
        first.in("Split");
        servers.awaitStatus(s -> phase(s).equals("Overlap"));
        first.in("Overlap");
        assertThat(servers.token()).isNotEqualTo(formerToken);
        Path next = folder.resolve("next");
        SecretFolder.write(next, servers.secret(TestServers.TOKEN_SECRET));
        running.addAll(responders(place, next, "next"));
        Map<String, ClientProcess> started = clients(place, next, "new token");
        running.addAll(started.values());
        servers.awaitStatus(s ->
            s.rotation().previousTokenConnections() != null && s.rotation().stragglers() != null);
        if (CONNECTIONS == 1) { // The status names the first 20.
          assertThat(servers.status().rotation().stragglers())
              .extracting(s -> s.language())
              .contains("go", "python3", "java");
        }
        clients.values().forEach(client -> awaitRequests(servers, client));
        started.values().forEach(client -> awaitRequests(servers, client));
        assertThat(phase(servers.status())).isEqualTo("Overlap");
        clients.forEach((name, client) -> results.put(name, client.stop()));
        servers.apply(spec(replicas, "0s"));
        servers.awaitStatus(s -> phase(s).equals("Finish"));
        first.in("Finish");
        servers.awaitReady(s -> s.rotation() == null && !isReconciling(s));
        first.in("after");
        started.forEach((name, client) -> results.put(name, client.stop()));
        reporter.publishEntry("phases with " + replicas, times.table(requested));
      } finally {
        running.forEach(ClientProcess::close);
      }
      servers.assertServing(replicas);
      servers.assertRefused(formerToken);
      reporter.publishEntry("clients with " + replicas, table(results));
      reporter.publishEntry("first connects with " + replicas, first.table());
      assertThat(first.failed()).isEmpty();
      assertSoftly(softly -> {
        results.forEach((name, traffic) -> assertServed(softly, name, traffic));
        assertLostFew(softly, results, place);
      });
    }
  }

  private static void awaitRequests(TestServers servers, ClientProcess client) {
    Awaitility.await("requests from " + client.name())
        .atMost(Duration.ofMinutes(15))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(2))
        .until(() -> received(servers, client), count -> count >= REQUESTS);
  }

  /** Counts the messages that the servers received on the client's current connections. */
  private static long received(TestServers servers, ClientProcess client) throws IOException {
    long count = 0;
    for (Pod pod : servers.pods()) {
      URI connz = URI.create("http://" + TestServers.host(pod) + ":8222/connz?limit=10000");
      try (var body = connz.toURL().openStream()) {
        for (JsonNode connection : new ObjectMapper().readTree(body).path("connections")) {
          if (connection.path("name").asText().equals(client.name())) {
            count += connection.path("in_msgs").asLong();
          }
        }
      }
    }
    return count;
  }

  private static void assertServed(SoftAssertions softly, String name, Traffic traffic) {
    softly.assertThat(traffic.sent()).as(name + " sent").isGreaterThanOrEqualTo(REQUESTS);
    softly.assertThat(traffic.closed()).as(name + " closed for good").isFalse();
  }

  /** Of each client; of many connections together, because a responder that moves fails several. */
  private static void assertLostFew(
      SoftAssertions softly, Map<String, Traffic> results, Place place) {
    if (CONNECTIONS > 1) {
      int sent = results.values().stream().mapToInt(Traffic::sent).sum();
      int lost = results.values().stream().mapToInt(Traffic::lost).sum();
      softly.assertThat(lost).isLessThanOrEqualTo(Math.ceilDiv(sent, SENT_FOR_ONE_LOST));
      return;
    }
    results.forEach((name, traffic) ->
        softly
            .assertThat(traffic.lost())
            .as(() -> name + ": " + traffic + "\n" + place.said())
            .isLessThanOrEqualTo(Math.ceilDiv(traffic.sent(), SENT_FOR_ONE_LOST)));
  }

  private static String table(Map<String, Traffic> results) {
    StringJoiner table = new StringJoiner("\n");
    table.add(Traffic.header());
    results.forEach(
        (name, traffic) -> table.add(traffic.row(name.substring(name.indexOf(", ") + 2))));
    return table.toString();
  }

  private static String phase(NatsTokenAuthStatus status) {
    return status.rotation() == null ? "" : status.rotation().phase();
  }

  private static boolean isReconciling(NatsTokenAuthStatus status) {
    return status.conditions().stream().anyMatch(c -> Conditions.RECONCILING.equals(c.getType()));
  }

  private static List<ClientProcess> responders(Place place, Path folder, String name) {
    return Stream.of(ClientLibrary.GO, ClientLibrary.PYTHON)
        .flatMap(library ->
            IntStream.range(0, RESPONDERS)
                .mapToObj(i ->
                    ClientProcess.responder(
                        place,
                        library,
                        folder,
                        ConnectWith.SERVERS,
                        "responder-%s-%s-%d".formatted(name, library.title(), i))))
        .toList();
  }

  private static Map<String, ClientProcess> clients(Place place, Path folder, String kind) {
    Map<String, ClientProcess> clients = new LinkedHashMap<>();
    for (ClientLibrary library : ClientLibrary.values()) {
      String name = library.title() + "-" + kind.replace(' ', '-');
      clients.put(
          library.title() + ", " + kind,
          ClientProcess.requests(place, library, folder, ConnectWith.SERVERS, name));
    }
    return clients;
  }

  private static Place place(TestServers servers, Path logs) {
    return Place.inCluster(servers.dnsAddress(), servers.namespace(), logs);
  }

  private static Map<String, ?> spec(int replicas, String overlap) {
    return Map.of("replicas", replicas, "rotation", Map.of("overlap", overlap));
  }

  /** Fresh clients with the Secret as it stands. */
  private static final class FirstConnects {

    private final Place place;
    private final Path folder;
    private final TestServers servers;
    private final Map<String, Map<String, String>> answers = new LinkedHashMap<>();
    private int number;

    FirstConnects(Place place, Path folder, TestServers servers) {
      this.place = place;
      this.folder = folder;
      this.servers = servers;
    }

    void in(String phase) {
      Map<String, String> row = new TreeMap<>();
      for (ClientLibrary library : ClientLibrary.values()) {
        Path now = folder.resolve("now-" + number++);
        SecretFolder.write(now, servers.secret(TestServers.TOKEN_SECRET));
        row.put(
            library.title(),
            ClientProcess.connect(
                place, library, now, ConnectWith.SERVERS, "first-" + number + library.title()));
      }
      answers.put(phase, row);
    }

    Map<String, Map<String, String>> failed() {
      Map<String, Map<String, String>> failed = new LinkedHashMap<>(answers);
      failed.values().removeIf(row -> row.values().stream().allMatch("ok"::equals));
      return failed;
    }

    String table() {
      StringJoiner table = new StringJoiner("\n");
      table.add(
          "| first connect in | " + String.join(" | ", answers.get("before").keySet()) + " |");
      table.add("|---|---|---|---|---|---|");
      answers.forEach((phase, row) ->
          table.add("| " + phase + " | " + String.join(" | ", row.values()) + " |"));
      return table.toString();
    }
  }
}
