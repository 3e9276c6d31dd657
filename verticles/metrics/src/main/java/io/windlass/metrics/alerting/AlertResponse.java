package io.windlass.metrics.alerting;

import io.windlass.metrics.config.Json;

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
}
