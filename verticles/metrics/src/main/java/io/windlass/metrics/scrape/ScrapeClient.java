package io.windlass.metrics.scrape;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.PoolOptions;
import io.windlass.edge.node.outbound.Egress;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.edge.node.outbound.HttpExchanges;
import io.windlass.edge.node.outbound.HttpUrl;
import io.windlass.edge.node.outbound.ResponseBody;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.metrics.promql.Durations;
import io.windlass.metrics.promql.Numbers;
import io.windlass.metrics.scrape.job.ScrapeOptions;
import io.windlass.metrics.scrape.job.Target;
import io.windlass.metrics.scrape.job.TargetSource;
import io.windlass.metrics.tsdb.Arrival;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Gets the pages of targets, and of servers that list targets. Any thread. */
public final class ScrapeClient {
    static final int BYTES_MAX = 32 << 20;

    /** The memory for a byte of a list of targets, which becomes a tree of objects. */
    static final int LIST_EXPANSION = 24;

    /** The memory for a byte of a page: in a growing buffer, and in a string. */
    private static final int PAGE_EXPANSION = 3;

    private static final int CONNECT_MILLIS = 10_000;
    private static final long LIST_MILLIS = 30_000;
    private static final double MILLIS = 1_000;

    /**
     * No scrape waits for a connection. Vert.x allocates a pool's maximum for each address, so only
     * an address with many requests under way gets a large one.
     */
    private static final int[] POOL_SIZES = {64, 1_024, 2 * Scrapes.TARGETS_MAX};

    private final Context context;
    private final boolean isLegacy;
    private final TreeMap<Integer, HttpExchanges> pools = new TreeMap<>();

    /** The requests under way by host and port; used on {@link #context}. */
    private final Map<String, Integer> busy = new HashMap<>();

    /**
     * A client without connections.
     *
     * @param context whose event loop has them
     * @param isLegacy whether the jobs of every tenant count as the owner's
     */
    public ScrapeClient(Vertx vertx, Context context, EgressSettings settings, boolean isLegacy) {
        this.isLegacy = isLegacy;
        this.context = context;
        for (int size : POOL_SIZES) {
            HttpClientOptions options =
                    new HttpClientOptions()
                            .setConnectTimeout(CONNECT_MILLIS)
                            .setDecompressionSupported(true);
            PoolOptions pool = new PoolOptions().setHttp1MaxSize(size);
            pools.put(size, new HttpExchanges(vertx, new Egress(vertx, settings, options, pool)));
        }
    }

    /** The metrics of a target. */
    Future<Scrape.Page> metrics(Target target, Arrival arrival) {
        ScrapeOptions options = target.options();
        Map<String, String> headers = new HashMap<>(options.headers());
        headers.put(
                "X-Prometheus-Scrape-Timeout-Seconds",
                Numbers.plain(target.timeoutMillis() / MILLIS));
        long limit = options.limits().bodyBytes();
        int bytesMax = limit == 0 ? BYTES_MAX : (int) Math.min(limit, BYTES_MAX);
        return get(
                new HttpCall(
                        "GET", target.address(), headers, "", as(target.tenant()), options.http()),
                target.timeoutMillis(),
                response ->
                        ResponseBody.read(
                                        response,
                                        bytesMax,
                                        bytes -> arrival.take((long) PAGE_EXPANSION * bytes))
                                .map(body -> page(response, body, options)));
    }

    private static Scrape.Page page(
            HttpClientResponse response, Buffer body, ScrapeOptions options) {
        String type = response.getHeader(HttpHeaders.CONTENT_TYPE);
        boolean isKnown =
                type != null && type.matches("(text/plain|application/openmetrics-text).*");
        return new Scrape.Page(
                body.toString(StandardCharsets.UTF_8),
                isKnown ? type : options.fallbackType(),
                body.length());
    }

    /** A list of targets. */
    Future<byte[]> list(int tenant, TargetSource.Listing listing, Arrival arrival) {
        Map<String, String> headers =
                Map.of(
                        "Accept",
                        "application/json",
                        "X-Prometheus-Refresh-Interval-Seconds",
                        Numbers.plain(listing.refreshMillis() / MILLIS));
        return get(
                new HttpCall("GET", listing.url(), headers, "", as(tenant), listing.http()),
                LIST_MILLIS,
                response ->
                        ResponseBody.read(
                                        response,
                                        BYTES_MAX,
                                        bytes -> arrival.take((long) LIST_EXPANSION * bytes))
                                .map(Buffer::getBytes));
    }

    /** The tenant with whose rights the jobs of {@code tenant} reach addresses and list files. */
    int as(int tenant) {
        return isLegacy ? Principal.OWNER : tenant;
    }

    private <T> Future<T> get(
            HttpCall call, long timeoutMillis, Function<HttpClientResponse, Future<T>> reader) {
        Promise<T> page = Promise.promise();
        String server =
                HttpUrl.read(call.url()).map(url -> url.host() + ":" + url.port()).orElse("");
        context.runOnContext(
                begin -> {
                    int count = Math.min(busy.merge(server, 1, Integer::sum), pools.lastKey());
                    Future.succeededFuture(pools.ceilingEntry(count).getValue())
                            .compose(pool -> send(pool, call, timeoutMillis, reader))
                            .onComplete(done -> context.runOnContext(end -> release(server)))
                            .recover(why -> Future.failedFuture(explained(why, timeoutMillis)))
                            .onComplete(page);
                });
        return page.future();
    }

    /** Asks again if the server closes an idle connection just as the request goes out. */
    private static <T> Future<T> send(
            HttpExchanges pool,
            HttpCall call,
            long timeoutMillis,
            Function<HttpClientResponse, Future<T>> reader) {
        long start = System.nanoTime();
        AtomicBoolean isAnswered = new AtomicBoolean();
        return pool.send(
                        call,
                        timeoutMillis,
                        reader.andThen(
                                body -> {
                                    isAnswered.set(true);
                                    return body;
                                }))
                .recover(
                        why -> {
                            long left =
                                    timeoutMillis
                                            - TimeUnit.NANOSECONDS.toMillis(
                                                    System.nanoTime() - start);
                            boolean isClosed =
                                    why instanceof HttpClosedException
                                            || String.valueOf(why.getMessage())
                                                    .contains("Connection reset");
                            return isClosed && !isAnswered.get() && left > 0
                                    ? pool.send(call, left, reader)
                                    : Future.failedFuture(why);
                        });
    }

    private void release(String server) {
        busy.compute(server, (same, count) -> count == 1 ? null : count - 1);
    }

    private static Throwable explained(Throwable why, long timeoutMillis) {
        return why instanceof TimeoutException
                ? new TimeoutException(
                        "the time-out of " + Durations.text(timeoutMillis) + " has passed")
                : why;
    }
}
