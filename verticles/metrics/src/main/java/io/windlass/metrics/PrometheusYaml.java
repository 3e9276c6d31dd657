package io.windlass.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Yaml;
import java.io.IOException;

/** Reads the files of Prometheus and Alertmanager for a client, as a node does. */
public final class PrometheusYaml {
    private PrometheusYaml() {}

    /** Parses a text; {@code name} stands in front of an error. */
    public static JsonNode read(String name, String text) throws IOException {
        try {
            return Yaml.read(text);
        } catch (AlertingException malformed) {
            throw new IOException(name + ": " + malformed.getMessage(), malformed);
        }
    }
}
