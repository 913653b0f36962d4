package dev.natstoken.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** The listener for leaf nodes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record LeafNodesSpec(
    @Required
        @JsonPropertyDescription(
            "Accepts leaf node connections on port 7422. A leaf node passes the client"
                + " token in its remote URL, nats-leaf://TOKEN@HOST:7422, and must use TLS if"
                + " spec.tls is set.")
        Boolean enabled) {}
