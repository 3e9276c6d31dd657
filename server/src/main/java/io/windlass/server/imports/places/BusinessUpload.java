package io.windlass.server.imports.places;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Sends businesses to a node. */
record BusinessUpload(NodeApi node) {
    private static final int OK = 200;

    /**
     * The node's result for a business.
     *
     * @param trouble the reason of a refusal; empty if it was stored
     * @param hasReplaced whether the node had a business with its id
     */
    record Result(String trouble, boolean hasReplaced) {}

    /** Returns a result for each business. */
    List<Result> send(List<JsonObject> businesses) {
        Buffer body = JsonObject.of("businesses", new JsonArray(businesses)).toBuffer();
        NodeApi.Response response;
        try {
            response = node.exchange("POST", "/v1/businesses/batch", "application/json", body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (response.status() != OK) {
            throw new UncheckedIOException(new IOException(response.detail()));
        }
        return new JsonObject(response.body())
                .getJsonArray("results").stream()
                        .map(JsonObject.class::cast)
                        .map(one -> new Result(trouble(one), one.getInteger("http_status") == OK))
                        .toList();
    }

    private static String trouble(JsonObject result) {
        if ("SUCCEEDED".equals(result.getString("status"))) {
            return "";
        }
        JsonArray errors = result.getJsonArray("errors", new JsonArray());
        return errors.isEmpty()
                ? result.getString("detail", result.getString("code", "refused"))
                : errors.getJsonObject(0).getString("detail");
    }
}
