package io.windlass.metrics.alerting;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.metrics.config.Json;
import java.util.List;

/**
 * The answer to a client.
 *
 * @param json empty for none
 */
public record AlertResponse(int status, String json) {

    static AlertResponse ok(Object body) {
        return new AlertResponse(200, Json.write(body));
    }

    static AlertResponse success(Object data) {
        return ok(java.util.Map.of("status", "success", "data", data));
    }

    /** A copy with the member {@code warnings}, if there are any. */
    AlertResponse with(List<String> warnings) {
        return warnings.isEmpty() ? this : ok(Json.read(json, ObjectNode.class).putPOJO("warnings", warnings));
    }
}
