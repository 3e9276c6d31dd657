package io.windlass.metrics.scrape;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.windlass.edge.node.outbound.Egress;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.edge.node.outbound.ResponseBody;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.metrics.ingest.Exposition;
import io.windlass.metrics.tsdb.Arrival;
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

    /** The memory for a byte of a page: in a growing buffer, and in a string. */
    private static final int PAGE_EXPANSION = 3;

    /** The memory for a byte of a list of targets, which becomes a tree of objects. */
    private static final int LIST_EXPANSION = 24;

    private final Vertx vertx;
    private final Context context;
    private final Egress egress;
    private final boolean isLegacy;

    /**
     * A client without connections.
     *
     * @param context whose event loop has them
     * @param isLegacy whether the jobs of every tenant count as the owner's
     */
    public ScrapeClient(Vertx vertx, Context context, EgressSettings settings, boolean isLegacy) {
        this.isLegacy = isLegacy;
        this.vertx = vertx;
        this.context = context;
        this.egress =
                new Egress(
                        vertx,
                        settings,
                        new HttpClientOptions()
                                .setConnectTimeout(TIMEOUT_MILLIS)
                                .setDecompressionSupported(true),
                        new PoolOptions().setHttp1MaxSize(CONNECTIONS));
    }

    /** The metrics of a target. */
    Future<Scrape.Page> metrics(int tenant, String address, Arrival arrival) {
        return get(
                tenant,
                address,
                Exposition.ACCEPT,
                arrival,
                PAGE_EXPANSION,
                (response, body) -> {
                    String type = response.getHeader(HttpHeaders.CONTENT_TYPE);
                    String text = body.toString(StandardCharsets.UTF_8);
                    return new Scrape.Page(text, type == null ? "" : type);
                });
    }

    Future<byte[]> http(int tenant, String address, Arrival arrival) {
        return get(
                tenant,
                address,
                "application/json",
                arrival,
                LIST_EXPANSION,
                (response, body) -> body.getBytes());
    }

    /** Whether the jobs of {@code tenant} may name files of this host and private addresses. */
    boolean isOwner(int tenant) {
        return isLegacy || tenant == Principal.OWNER;
    }

    Future<byte[]> file(int tenant, String path, Arrival arrival) {
        if (!isOwner(tenant)) {
            return Future.failedFuture(Scrapes.NO_FILES);
        }
        return vertx.executeBlocking(
                () -> {
                    Path file = Path.of(path);
                    if (!Files.isRegularFile(file) || Files.size(file) > BYTES_MAX) {
                        throw new IOException(path + " is not a file of at most 32 MiB");
                    }
                    arrival.take(LIST_EXPANSION * Files.size(file));
                    return Files.readAllBytes(file);
                });
    }

    private interface Maker<T> {
        T make(HttpClientResponse response, Buffer body);
    }

    private <T> Future<T> get(
            int tenant,
            String address,
            String accept,
            Arrival arrival,
            long expansion,
            Maker<T> maker) {
        Promise<T> page = Promise.promise();
        context.runOnContext(
                begin -> {
                    try {
                        egress.request(
                                        isOwner(tenant) ? Principal.OWNER : tenant,
                                        HttpMethod.GET,
                                        address,
                                        TIMEOUT_MILLIS)
                                .compose(
                                        request ->
                                                send(
                                                        request.putHeader(
                                                                HttpHeaders.ACCEPT, accept),
                                                        page.future()))
                                .compose(
                                        response ->
                                                read(response, arrival, expansion)
                                                        .map(body -> maker.make(response, body)))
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

    private static Future<Buffer> read(
            HttpClientResponse response, Arrival arrival, long expansion) {
        return ResponseBody.read(response, BYTES_MAX, bytes -> arrival.take(expansion * bytes));
    }
}
