package io.windlass.perf.bench.load;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A client that repeats a request to several nodes until one of them accepts it. */
public final class Asker {
    private static final int PAUSE_MILLIS = 5;
    private static final int PATIENCE_SECONDS = 60;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Executor later = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS);

    /** Blocks until a node accepts the request; returns that time in monotonic nanoseconds. */
    public long accepted(String method, List<URI> addresses, String json) {
        CompletableFuture<Long> accepted = new CompletableFuture<>();
        for (URI address : addresses) {
            HttpRequest request = HttpRequest.newBuilder(address)
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(json))
                    .build();
            ask(request, accepted);
        }
        try {
            return accepted.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new BenchException("nobody accepts " + json, e);
        }
    }

    /** Sends a request and counts its result, whatever it is. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void ask(HttpRequest request, CompletableFuture<Long> accepted) {
        client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).whenComplete((answer, trouble) -> {
            if (trouble == null && answer.statusCode() / 100 == 2) {
                accepted.complete(System.nanoTime());
            } else if (!accepted.isDone()) {
                later.execute(() -> ask(request, accepted));
            }
        });
    }
}
