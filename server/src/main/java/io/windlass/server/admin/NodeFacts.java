package io.windlass.server.admin;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.net.URI;
import java.util.stream.DoubleStream;

/**
 * The answers of one node to {@code windlass check}.
 *
 * @param info the body of {@code /v1/info} for an operator
 * @param cluster the body of {@code /v1/cluster}
 * @param meters the text of {@code /metrics}
 */
record NodeFacts(URI address, JsonObject info, JsonObject cluster, String meters) {
    static NodeFacts ask(NodeApi node) throws IOException {
        JsonObject cluster = node.send("GET", "/v1/cluster", Buffer.buffer());
        JsonObject info = node.send("GET", "/v1/info", Buffer.buffer());
        if (!info.containsKey("setup")) {
            throw new IOException(node.address() + " does not show its setup: give the owner's key, or upgrade it");
        }
        return new NodeFacts(
                node.address(), info, cluster, node.fetch("/metrics").body().toString());
    }

    String name() {
        return info.getString("node_id");
    }

    boolean has(String setup) {
        return info.getJsonObject("setup").getBoolean(setup, false);
    }

    /** The values of all series of a meter. */
    DoubleStream values(String meter) {
        return meters.lines()
                .filter(line -> line.startsWith(meter + " ") || line.startsWith(meter + "{"))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .mapToDouble(value -> Double.parseDouble(value.replace("Inf", "Infinity")));
    }

    /** The largest value of a meter. A missing one gives NaN, which passes no comparison. */
    double max(String meter) {
        return values(meter).max().orElse(Double.NaN);
    }
}
