package dev.natstoken.operator.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyBypassTest {

  @ParameterizedTest
  @CsvSource({
    "*.example.com, proxy",
    "'a.example, b.example', proxy",
    "'a.example,,b.example', proxy",
    "'[fd00::1]:443, 127.0.0.0/8', direct",
    "*, direct"
  })
  void clientStartsAndUsesTheExpectedRoute(String noProxy, String route) throws IOException {
    HttpServer api = respondingWith("direct");
    HttpServer proxy = respondingWith("proxy");
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(url(api))
            .withHttpProxy(url(proxy))
            .withNoProxy(noProxy.split(",", -1))
            .build();
    try (KubernetesClient client = ApiConnection.client(config).build()) {
      assertThat(client.raw("/version")).isEqualTo(route);
    } finally {
      api.stop(0);
      proxy.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "example.com, example.com, true",
    "example.com, api.example.com:6443, true",
    "example.com, myexample.com, false",
    ".example.com, example.com, false",
    ".example.com, api.example.com, true",
    "*.example.com, example.com, false",
    "' *.EXAMPLE.com ', api.example.com, true",
    "example.com:443, example.com, true",
    "example.com:443, example.com:6443, false",
    "bücher.example, xn--bcher-kva.example, true",
    "192.0.2.1, 192.0.2.1:443, true",
    "192.0.2.1, 192.0.2.10, false",
    "192.0.2.1:80, 192.0.2.1, false",
    "https://192.0.2.1, 192.0.2.1, true",
    "192.0.2.0/25, 192.0.2.127, true",
    "192.0.2.0/25, 192.0.2.128, false",
    "192.0.2.1/33, 192.0.2.1, false",
    "0.0.0.0/0, example.com, false",
    "0.0.0.0/0, [2001:db8::1], false",
    "2001:db8:0::1, [2001:db8::1]:443, true",
    "[2001:db8::1]:443, [2001:db8::1], true",
    "2001:db8::/32, [2001:db8::1], true",
    "2001:db8:1::/48, [2001:db8::1], false",
    "'', example.com., false",
    "'', 192.0.2.1, false",
    ":443, example.com, false",
    "a..b, example.com, false"
  })
  void matchesEachKindOfEntry(String entry, String server, boolean expected) {
    assertThat(ProxyBypass.matches(entry, URI.create("https://" + server))).isEqualTo(expected);
  }

  private static HttpServer respondingWith(String body) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    return server;
  }

  private static String url(HttpServer server) {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }
}
