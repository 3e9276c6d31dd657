package io.windlass.server.imports;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/** Blocking JSON requests to one node. */
final class NodeApi {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int PROBLEM = 300;
    private static final int NOT_FOUND = 404;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI node;
    private final String key;

    /** Creates the client; {@code key} is empty if the node needs no API key. */
    NodeApi(URI node, String key) {
        this.node = node;
        this.key = key;
    }

    /** Reads a document; empty if there is none. */
    Optional<JsonObject> get(String path) throws IOException {
        HttpResponse<String> response = exchange(request(path).GET());
        return response.statusCode() == NOT_FOUND ? Optional.empty() : Optional.of(body(response));
    }

    JsonObject send(String method, String path, JsonObject body) throws IOException {
        return body(
                exchange(
                        request(path)
                                .header("Content-Type", "application/json")
                                .method(
                                        method,
                                        HttpRequest.BodyPublishers.ofString(body.encode()))));
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(node.resolve(path))
                        .timeout(PATIENCE)
                        .header("Accept", "application/json");
        return key.isEmpty() ? request : request.header("Authorization", "Bearer " + key);
    }

    private HttpResponse<String> exchange(HttpRequest.Builder request) throws IOException {
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IOException("nothing answers at " + node.getAuthority(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static JsonObject body(HttpResponse<String> response) throws IOException {
        JsonObject body =
                response.body().startsWith("{")
                        ? new JsonObject(response.body())
                        : new JsonObject();
        if (response.statusCode() >= PROBLEM || body.isEmpty()) {
            throw new IOException(
                    response.uri().getPath()
                            + ": "
                            + body.getString("detail", "status " + response.statusCode()));
        }
        return body;
    }
}
