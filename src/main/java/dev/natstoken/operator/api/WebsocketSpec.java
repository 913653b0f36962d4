package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The listener for WebSocket clients. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record WebsocketSpec(
    @Required
        @JsonPropertyDescription(
            "Accepts WebSocket clients on port 8080, with the same token. The listener uses"
                + " TLS if spec.tls is set. Otherwise it is unencrypted, and an Ingress can"
                + " terminate TLS.")
        Boolean enabled,
    @JsonPropertyDescription(
            "Rejects browser connections whose Origin header does not match the requested"
                + " host (same_origin). Default: false.")
        Boolean sameOrigin,
    @Size(max = 32)
        @JsonPropertyDescription(
            "Up to 32 origins from which browsers can connect (allowed_origins), such as"
                + " https://shop.example.com. Does not apply to clients that send no Origin"
                + " header. Default: all origins.")
        List<
                @Size(max = 267)
                @Pattern("^https?://[A-Za-z0-9]([-A-Za-z0-9.]{0,251}[A-Za-z0-9])?(:[0-9]{1,5})?$")
                String>
            allowedOrigins,
    @JsonPropertyDescription(
            "Compresses messages for clients that support it (compression). Default: false.")
        Boolean compression) {}
