package io.windlass.server.nodeapi;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;

/** Sends requests to one node. Any thread; only {@link #request} may be called on an event loop. */
public final class NodeApi {
    public static final String JSON = "application/json";

    private static final int CONNECTIONS = 128;
    private static final long TIMEOUT_MILLIS = 60_000;
    private static final int PROBLEM = 300;
    private static final int UNAUTHENTICATED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final Vertx vertx;
    private final HttpClient client;
    private final URI node;
    private final String key;

    /** A complete response. */
    public record Response(int status, MultiMap headers, Buffer body) {
        /** The body; without members unless it is a JSON object. */
        public JsonObject json() {
            return body.length() > 0 && body.getByte(0) == '{' ? body.toJsonObject() : new JsonObject();
        }

        /** Whether the key is missing, wrong, or lacks a right. */
        public boolean isDenied() {
            return status == UNAUTHENTICATED || status == FORBIDDEN;
        }

        /** The reason of a refusal. */
        public String detail() {
            String detail = json().getString("detail", "status " + status);
            return status == UNAUTHENTICATED ? detail + "; give an API key with --key or WINDLASS_KEY" : detail;
        }
    }

    /**
     * Creates the client.
     *
     * @param key empty if the node needs no API key
     * @param authority the PEM file that verifies the node, in place of the JVM's authorities
     */
    public NodeApi(Vertx vertx, URI node, String key, Optional<Path> authority) throws IOException {
        this(vertx, node, key, NodeTrust.of(authority));
    }

    /** Creates a client with the options of {@link NodeTrust}. */
    public NodeApi(Vertx vertx, URI node, String key, HttpClientOptions options) {
        this.client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(CONNECTIONS));
        this.vertx = vertx;
        this.node = node;
        this.key = key;
    }

    /** The Vert.x that runs the client. */
    public Vertx vertx() {
        return vertx;
    }

    public URI address() {
        return node;
    }

    /** Sends a request; {@code type} is the media type of its body and of the answer. */
    public Future<Response> request(String method, String path, String type, Buffer body) {
        return request(method, path, headers(type), body);
    }

    private Future<Response> request(String method, String path, MultiMap headers, Buffer body) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(method))
                .setAbsoluteURI(node.resolve(path).toASCIIString())
                .setTimeout(TIMEOUT_MILLIS);
        headers.forEach(header -> options.putHeader(header.getKey(), header.getValue()));
        if (!key.isEmpty()) {
            options.putHeader("Authorization", "Bearer " + key);
        }
        return client.request(options).compose(request -> request.send(body).compose(NodeApi::read));
    }

    /** The headers of a request whose body and answer have this media type. */
    public static MultiMap headers(String type) {
        return MultiMap.caseInsensitiveMultiMap().add("Accept", type).add("Content-Type", type);
    }

    private static Future<Response> read(HttpClientResponse response) {
        return response.body().map(all -> new Response(response.statusCode(), response.headers(), all));
    }

    /** Sends a request and waits for its response. */
    public Response exchange(String method, String path, String type, Buffer body) throws IOException {
        return exchange(method, path, headers(type), body);
    }

    /** The same with any headers. */
    public Response exchange(String method, String path, MultiMap headers, Buffer body) throws IOException {
        try {
            return request(method, path, headers, body)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            throw new IOException(failure(e.getCause()), e.getCause());
        }
    }

    private String failure(Throwable cause) {
        String place = node.getAuthority();
        if (cause instanceof SSLException) {
            return "TLS with " + place + " failed: " + cause.getMessage()
                    + "; --target must be a name in its certificate, and --cacert its authority";
        }
        if (cause instanceof ConnectException) {
            return "nothing answers at " + place + "; start a node with windlass serve, or name one with --target";
        }
        boolean mayNeedTls = node.getScheme().equals("http");
        return "nothing answers at " + place + (mayNeedTls ? "; a node with TLS needs --target https://" + place : "");
    }

    /** Reads a document; empty if there is none. */
    public Optional<JsonObject> get(String path) throws IOException {
        Response response = fetch(path);
        return response.status == NOT_FOUND ? Optional.empty() : Optional.of(success(path, response));
    }

    /** Sends a document and returns the answer; throws if the node refuses it. */
    public JsonObject send(String method, String path, JsonObject body) throws IOException {
        return send(method, path, body.toBuffer());
    }

    /** The same for any body, also an empty one. */
    public JsonObject send(String method, String path, Buffer body) throws IOException {
        return success(path, exchange(method, path, JSON, body));
    }

    private JsonObject success(String path, Response response) throws IOException {
        JsonObject body = response.json();
        if (response.status >= PROBLEM || body.isEmpty()) {
            throw new IOException(node.resolve(path).getPath() + ": " + response.detail());
        }
        return body;
    }

    /** Sends a GET, and returns the response whatever its status. */
    public Response fetch(String path) throws IOException {
        return exchange("GET", path, JSON, Buffer.buffer());
    }
}
