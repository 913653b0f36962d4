package dev.natstoken.operator.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthServerTest {

  @AutoClose private final ServedPages pages = new ServedPages();

  @Test
  void eachPageIsAtItsPortAndNowhereElse() throws Exception {
    assertThat(pages.get(pages.probePort(), "/livez").body()).isEqualTo("ok\n");
    assertThat(pages.get(pages.probePort(), "/readyz").body()).isEqualTo("ok\n");
    assertThat(pages.get(pages.metricsPort(), "/metrics?x=y").body()).isEqualTo("a_metric 1\n");
    assertThat(pages.get(pages.probePort(), "/metrics").statusCode()).isEqualTo(404);
    assertThat(pages.get(pages.metricsPort(), "/livez").statusCode()).isEqualTo(404);
  }

  @Test
  void whatIsNotLiveOrNotReadyIsUnavailable() throws Exception {
    pages.ready = false;
    pages.live = Answer.unavailable("stuck\n");
    assertThat(pages.get(pages.probePort(), "/livez").statusCode()).isEqualTo(503);
    assertThat(pages.get(pages.probePort(), "/livez").body()).isEqualTo("stuck\n");
    assertThat(pages.get(pages.probePort(), "/readyz").statusCode()).isEqualTo(503);
  }

  @Test
  void halfOpenConnectionsBlockNeitherProbesNorMetrics() throws Exception {
    for (int i = 0; i < 8; i++) {
      pages.hold(pages.probePort(), "G");
      pages.hold(pages.metricsPort(), "G");
    }
    assertThat(pages.get(pages.probePort(), "/livez").statusCode()).isEqualTo(200);
    assertThat(pages.get(pages.metricsPort(), "/metrics").statusCode()).isEqualTo(200);
  }

  @Test
  void aConnectionThatTricklesIsEnded() throws Exception {
    Socket socket = pages.hold(pages.probePort(), "G");
    // Connections are accepted in order, so the server has accepted the first one after this.
    pages.get(pages.probePort(), "/livez");
    pages.now = Instant.EPOCH.plusSeconds(5);
    Awaitility.await("the end").ignoreNoExceptions().until(() -> isEnded(socket));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\r\n\r\n", "GET\r\n\r\n", "GET /livez\r\n\r\n", "GET  /livez HTTP/1.1\r\n\r\n"})
  void whatIsNoRequestIsRefused(String request) throws Exception {
    Socket socket = pages.hold(pages.probePort(), request);
    assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .startsWith("HTTP/1.1 400 ");
  }

  @Test
  void nothingIsWrittenThroughIt() throws Exception {
    HttpRequest post =
        ServedPages.request(pages.probePort(), "/livez")
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    assertThat(pages.send(post).statusCode()).isEqualTo(405);
  }

  @Test
  void anEndlessLineIsCutOff() throws Exception {
    Socket socket = pages.hold(pages.probePort(), "G".repeat(4096));
    Awaitility.await("the end").until(() -> isEnded(socket));
  }

  private static boolean isEnded(Socket socket) {
    try {
      socket.getOutputStream().write('x');
      return false;
    } catch (IOException e) {
      return true;
    }
  }
}
