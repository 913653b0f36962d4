package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Optional;

/** TLS of the servers, with certificates from Secrets in cert-manager's layout. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record TlsSpec(
    @Required
        @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
        @JsonPropertyDescription(
            "Name of a Secret in this namespace with tls.crt, tls.key and, for a private"
                + " CA, ca.crt, as cert-manager creates it. All clients and leaf nodes must then"
                + " use TLS. The certificate must cover the host names in the url key of the token"
                + " Secret. Renewing it triggers a rolling update.")
        String secretName,
    @JsonPropertyDescription(
            "Requires a client certificate signed by ca.crt in addition to the token"
                + " (verify). The server certificate must also be valid for client authentication,"
                + " because the operator uses it to connect. Default: false.")
        Boolean verifyClients,
    @Nullable
        @JsonPropertyDescription(
            "TLS for the routes between servers. Enabling or disabling it partitions the"
                + " NATS cluster until the rolling update completes. Default: routes are not"
                + " encrypted.")
        Routes routes) {

  /** TLS between the servers. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Routes(
      @Required
          @Size(min = 1, max = 253)
          @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
          @JsonPropertyDescription(
              "Name of a Secret in this namespace with tls.crt, tls.key and ca.crt. Can be"
                  + " the same as spec.tls.secretName. The certificate must be valid for both server"
                  + " and client authentication.")
          String secretName) {}

  public boolean verifyClientsOrDefault() {
    return Boolean.TRUE.equals(verifyClients);
  }

  public Optional<String> routesSecretName() {
    return Optional.ofNullable(routes).map(Routes::secretName);
  }
}
