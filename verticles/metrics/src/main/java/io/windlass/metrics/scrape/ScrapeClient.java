package io.windlass.metrics.scrape;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.windlass.metrics.ingest.Exposition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Gets the pages of targets, and of files and servers that name targets. Any thread. */
public final class ScrapeClient {
    private static final int BYTES_MAX = 32 << 20;
    public static final int TIMEOUT_MILLIS = 10_000;
    private static final int CONNECTIONS = 4;
    private static final int OK = 200;

    private final Vertx vertx;
    private final Context context;
    private final HttpClient client;

    /**
     * A client without connections.
     *
     * @param context whose event loop has them
     */
    public ScrapeClient(Vertx vertx, Context context) {
        this.vertx = vertx;
        this.context = context;
        this.client =
                vertx.createHttpClient(
                        new HttpClientOptions()
                                .setConnectTimeout(TIMEOUT_MILLIS)
                                .setDecompressionSupported(true),
                        new PoolOptions().setHttp1MaxSize(CONNECTIONS));
    }

    /** The metrics of a target. */
    Future<Scrape.Page> metrics(String address) {
        return get(
                address,
                Exposition.ACCEPT,
                (response, body) -> {
                    String type = response.getHeader(HttpHeaders.CONTENT_TYPE);
                    String text = body.toString(StandardCharsets.UTF_8);
                    return new Scrape.Page(text, type == null ? "" : type);
                });
    }

    Future<byte[]> http(String address) {
        return get(address, "application/json", (response, body) -> body.getBytes());
    }

    Future<byte[]> file(String path) {
        return vertx.executeBlocking(
                () -> {
                    Path file = Path.of(path);
                    if (!Files.isRegularFile(file) || Files.size(file) > BYTES_MAX) {
                        throw new IOException(path + " is not a file of at most 32 MiB");
                    }
                    return Files.readAllBytes(file);
                });
    }

    private interface Maker<T> {
        T make(HttpClientResponse response, Buffer body);
    }

    private <T> Future<T> get(String address, String accept, Maker<T> maker) {
        Promise<T> page = Promise.promise();
        context.runOnContext(
                begin -> {
                    try {
                        RequestOptions options =
                                new RequestOptions()
                                        .setMethod(HttpMethod.GET)
                                        .setAbsoluteURI(address)
                                        .setTimeout(TIMEOUT_MILLIS)
                                        .putHeader(HttpHeaders.ACCEPT, accept);
                        client.request(options)
                                .compose(request -> send(request, page.future()))
                                .compose(response -> read(response, maker))
                                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                                .onComplete(page);
                    } catch (RuntimeException malformed) {
                        page.fail(malformed);
                    }
                });
        return page.future();
    }

    /** A response that never ends must not keep its connection after the time-out. */
    private static Future<HttpClientResponse> send(HttpClientRequest request, Future<?> page) {
        page.onFailure(failure -> request.reset());
        return request.send();
    }

    private static <T> Future<T> read(HttpClientResponse response, Maker<T> maker) {
        if (response.statusCode() != OK) {
            return Future.failedFuture("server returned HTTP status " + response.statusCode());
        }
        Promise<T> page = Promise.promise();
        Buffer body = Buffer.buffer();
        response.exceptionHandler(page::tryFail);
        response.handler(
                piece -> {
                    body.appendBuffer(piece);
                    if (body.length() > BYTES_MAX) {
                        page.tryFail("the page has more than " + BYTES_MAX + " bytes");
                        response.request().connection().close();
                    }
                });
        response.endHandler(end -> page.tryComplete(maker.make(response, body)));
        return page.future();
    }
}
