package io.windlass.server.imports.places;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Sends businesses to a node. */
record BusinessUpload(NodeApi node) {
    private static final int OK = 200;

    /** Returns the reason of refusal for each business; an empty text if it was stored. */
    List<String> send(List<JsonObject> businesses) {
        String lines =
                businesses.stream().map(JsonObject::encode).collect(Collectors.joining("\n"));
        NodeApi.Response response;
        try {
            response =
                    node.exchange(
                            "POST",
                            "/v1/businesses/batch",
                            "application/x-ndjson",
                            Buffer.buffer(lines));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (response.status() != OK) {
            throw new UncheckedIOException(new IOException(response.detail()));
        }
        List<String> troubles = new ArrayList<>();
        response.body()
                .toString()
                .lines()
                .map(JsonObject::new)
                .map(BusinessUpload::trouble)
                .forEach(troubles::add);
        while (troubles.size() < businesses.size()) {
            troubles.add("the node did not answer; import the file again");
        }
        return troubles;
    }

    private static String trouble(JsonObject result) {
        if ("SUCCEEDED".equals(result.getString("status"))) {
            return "";
        }
        JsonArray errors = result.getJsonArray("errors", new JsonArray());
        return errors.isEmpty()
                ? result.getString("code", "refused")
                : errors.getJsonObject(0).getString("detail");
    }
}
