package io.windlass.server.imports.places;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Sends businesses to a node. */
final class BusinessUpload {
    private static final int OK = 200;

    private final HttpClient client = HttpClient.newHttpClient();
    private final URI address;
    private final String key;

    /** Creates the uploader; {@code key} is empty if the node needs no API key. */
    BusinessUpload(URI node, String key) {
        this.address = node.resolve("/v1/businesses/batch");
        this.key = key;
    }

    /** Returns the reason of refusal for each business; an empty text if it was stored. */
    List<String> send(List<JsonObject> businesses) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address)
                        .header("Content-Type", "application/x-ndjson")
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        businesses.stream()
                                                .map(JsonObject::encode)
                                                .collect(Collectors.joining("\n"))));
        if (!key.isEmpty()) {
            request.header("Authorization", "Bearer " + key);
        }
        HttpResponse<String> response = answer(request.build());
        if (response.statusCode() != OK) {
            throw new UncheckedIOException(new IOException(detail(response.body())));
        }
        List<String> troubles = new ArrayList<>();
        response.body()
                .lines()
                .map(JsonObject::new)
                .map(BusinessUpload::trouble)
                .forEach(troubles::add);
        while (troubles.size() < businesses.size()) {
            troubles.add("the node did not answer; import the file again");
        }
        return troubles;
    }

    private HttpResponse<String> answer(HttpRequest request) {
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    new IOException("nothing answers at " + address.getAuthority(), e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException("interrupted", e));
        }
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

    private static String detail(String problem) {
        return problem.startsWith("{")
                ? new JsonObject(problem).getString("detail", problem)
                : problem;
    }
}
