package dev.natstoken.operator.connection;

import io.fabric8.kubernetes.client.Config;
import java.math.BigInteger;
import java.net.IDN;
import java.net.InetAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Evaluates NO_PROXY for the API server with the syntax of Go programs, for which clusters set the
 * variable. Fabric8 throws on wildcards, spaces and bracketed IPv6 addresses.
 *
 * <p>An entry is {@code *}, a CIDR range, or an IP address or domain with an optional port. A
 * domain includes its subdomains; with a leading {@code .} or {@code *.} it matches only
 * subdomains. Malformed entries match nothing. Host names are never resolved.
 */
final class ProxyBypass {

  private static final Pattern CIDR = Pattern.compile("(.+)/(\\d{1,3})");
  private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.+]|[^:]+):(\\d*)");

  private ProxyBypass() {}

  /** Clears the NO_PROXY list of the configuration, and its proxies if an entry matches. */
  static void apply(Config config) {
    String[] entries = config.getNoProxy();
    if (entries != null
        && Arrays.stream(entries).anyMatch(e -> matches(e, URI.create(config.getMasterUrl())))) {
      config.setHttpProxy(null);
      config.setHttpsProxy(null);
    }
    config.setNoProxy(new String[0]);
  }

  static boolean matches(String entry, URI server) {
    // Go does not allow a scheme, but Fabric8 does, so existing installations may use one.
    String pattern = entry.strip().toLowerCase(Locale.ROOT).replaceFirst("^https?://", "");
    String host = server.getHost().toLowerCase(Locale.ROOT);
    Matcher cidr = CIDR.matcher(pattern);
    if (cidr.matches()) {
      return inRange(host, cidr.group(1), Integer.parseInt(cidr.group(2)));
    }
    Matcher withPort = HOST_AND_PORT.matcher(pattern);
    if (withPort.matches()) {
      String port = withPort.group(2);
      return (port.isEmpty() || port.equals(port(server))) && matchesHost(withPort.group(1), host);
    }
    return pattern.equals("*") || matchesHost(pattern, host);
  }

  private static String port(URI server) {
    int standard = "http".equalsIgnoreCase(server.getScheme()) ? 80 : 443;
    return String.valueOf(server.getPort() < 0 ? standard : server.getPort());
  }

  private static boolean matchesHost(String pattern, String host) {
    if (address(host).isPresent()) {
      return address(host).equals(address(pattern));
    }
    String name = pattern.replaceFirst("^\\*?\\.", "");
    try {
      String domain = IDN.toASCII(name);
      return !domain.isEmpty()
          && (host.endsWith("." + domain) || (name.equals(pattern) && host.equals(domain)));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static boolean inRange(String host, String network, int prefixLength) {
    byte[] actual = address(host).map(InetAddress::getAddress).orElse(null);
    byte[] range = address(network).map(InetAddress::getAddress).orElse(null);
    if (actual == null || range == null || actual.length != range.length) {
      return false;
    }
    int hostBits = actual.length * Byte.SIZE - prefixLength;
    return new BigInteger(1, actual).xor(new BigInteger(1, range)).bitLength() <= hostBits;
  }

  private static Optional<InetAddress> address(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
