package io.windlass.server.it.harness;

import io.windlass.base.client.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Speaks HTTP/1.1 to one server, as the manual asks of a program: it sends the positions that it has seen, and repeats
 * a request whose problem says {@code "retry":"same-id"}. It never repeats after a 500. A test of such a problem,
 * or of its absence, uses {@link #plain}.
 *
 * @param base its address
 * @param http carries the requests, and decides which certificates are trusted
 * @param key the API key of every request; empty for none
 * @param seen the positions of the answers so far, which the clients of one cluster share; none for a plain client
 */
public record Client(URI base, HttpClient http, String key, Optional<SeenPositions> seen) {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A client without TLS and without a key. */
    public Client(URI base) {
        this(base, HTTP, "");
    }

    /** A client that has seen no position yet. */
    public Client(URI base, HttpClient http, String key) {
        this(base, http, key, Optional.of(new SeenPositions()));
    }

    /** A copy that reads what other clients have written or seen, at whichever node. */
    public Client sharing(SeenPositions positions) {
        return new Client(base, http, key, Optional.of(positions));
    }

    /** A copy with another key or token. */
    public Client withKey(String other) {
        return new Client(base, http, other, seen);
    }

    /** A copy that sends each request once, and adds no position. */
    public Client plain() {
        return new Client(base, http, key, Optional.empty());
    }

    /** Sends a request with the given HTTP client and reads the whole answer. */
    public static Got send(HttpClient http, HttpRequest request) throws IOException, InterruptedException {
        try {
            return Got.of(http.send(request, BodyHandlers.ofInputStream()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Sends GET; a server that does not answer is a failure of the test. */
    public Got get(String path) {
        return mustSend(request(path).GET().build());
    }

    /** Sends PUT with a JSON body. */
    public Got put(String path, String body) {
        return mustSend(json(path, "PUT", body));
    }

    /** Sends POST with a JSON body. */
    public Got post(String path, String body) {
        return mustSend(json(path, "POST", body));
    }

    /** Sends POST with a JSON body and a header. */
    public Got post(String path, String body, String header, String value) {
        return send("POST", path, body, header, value);
    }

    /** Sends DELETE. */
    public Got delete(String path) {
        return mustSend(request(path).DELETE().build());
    }

    /** Sends any method with a body of any type. */
    public Got send(String method, String path, String type, String body) {
        return mustSend(request(path)
                .header("Content-Type", type)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    /** Sends any method with a JSON body and a header. */
    public Got send(String method, String path, String body, String header, String value) {
        return send(method, path, "application/json", body, header, value);
    }

    /** Sends any method with a body of any type and a header. */
    public Got send(String method, String path, String type, String body, String header, String value) {
        return mustSend(request(path)
                .headers("Content-Type", type, header, value)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    /** Sends POST once; the server may die before it answers. */
    public Got tryPost(String path, String body) throws IOException {
        try {
            return noted(send(http, json(path, "POST", body)));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Sends POST once and does not wait. */
    public CompletableFuture<Got> startPost(String path, String body) {
        return start(json(path, "POST", body));
    }

    /** Sends GET with a header once, and does not wait. */
    public CompletableFuture<Got> startGet(String path, String header, String value) {
        return start(request(path).header(header, value).GET().build());
    }

    private CompletableFuture<Got> start(HttpRequest request) {
        return http.sendAsync(request, BodyHandlers.ofInputStream())
                .thenApply(Got::of)
                .thenApply(this::noted);
    }

    /** Returns the last refusal if the problem outlasts the client's patience. */
    private Got mustSend(HttpRequest request) {
        if (seen.isEmpty()) {
            return sendOnce(request);
        }
        HttpRequest positioned = withPositions(request, seen.get().header());
        Got first = sendOnce(positioned);
        return first.asksForRetry()
                ? Await.repeated(PATIENCE, first, () -> sendOnce(positioned), Got::asksForRetry, Got::retryAfter)
                : first;
    }

    /** A position that the test has given wins, and a strong read must be right without one. */
    private static HttpRequest withPositions(HttpRequest request, String positions) {
        boolean hasOwn = request.headers().firstValue(SeenPositions.HEADER).isPresent()
                || request.uri().toString().matches(".*[?&](position=|consistency=strong).*");
        return hasOwn || positions.isEmpty()
                ? request
                : HttpRequest.newBuilder(request, (name, value) -> true)
                        .header(SeenPositions.HEADER, positions)
                        .build();
    }

    private Got noted(Got answer) {
        seen.ifPresent(positions -> positions.add(answer));
        return answer;
    }

    private Got sendOnce(HttpRequest request) {
        try {
            return noted(send(http, request));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(request + " got no answer", e);
        }
    }

    private HttpRequest json(String path, String method, String body) {
        return request(path)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(path)).timeout(PATIENCE);
        return key.isEmpty() ? request : request.header("Authorization", "Bearer " + key);
    }
}
