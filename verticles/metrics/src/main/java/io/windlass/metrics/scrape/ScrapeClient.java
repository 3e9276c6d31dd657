package io.windlass.metrics.scrape;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.edge.node.outbound.ParallelGets;
import io.windlass.edge.node.outbound.ReadableFiles;
import io.windlass.edge.node.outbound.ResponseBody;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.Durations;
import io.windlass.metrics.scrape.job.ScrapeOptions;
import io.windlass.metrics.scrape.job.Target;
import io.windlass.metrics.scrape.job.TargetSource;
import io.windlass.metrics.tsdb.Arrival;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Gets the pages of targets, and of servers that list targets. Any thread. */
public final class ScrapeClient {
    static final int BYTES_MAX = 256 << 20;

    /** The memory for a byte of a list of targets, which becomes a tree of objects. */
    static final int LIST_EXPANSION = 24;

    /** The memory for a byte of a page: in a growing buffer, and in a string. */
    private static final int PAGE_EXPANSION = 3;

    private static final long LIST_MILLIS = 30_000;
    private static final double MILLIS = 1_000;

    final ReadableFiles files;

    private final ParallelGets connections;
    private final boolean isLegacy;

    /**
     * A client without connections.
     *
     * @param context whose event loop has them
     * @param isLegacy whether the jobs of every tenant count as the owner's
     */
    public ScrapeClient(Vertx vertx, Context context, EgressSettings settings, boolean isLegacy) {
        this.isLegacy = isLegacy;
        this.files = settings.files();
        this.connections = new ParallelGets(vertx, context, settings);
    }

    /** The metrics of a target. */
    Future<Scrape.Page> metrics(Target target, Arrival arrival) {
        ScrapeOptions options = target.options();
        Map<String, String> headers = new HashMap<>(options.headers());
        headers.put("X-Prometheus-Scrape-Timeout-Seconds", Numbers.plain(target.timeoutMillis() / MILLIS));
        long limit = options.limits().bodyBytes();
        int bytesMax = limit == 0 ? BYTES_MAX : (int) Math.min(limit, BYTES_MAX);
        return get(
                new HttpCall("GET", target.address(), headers, "", as(target.tenant()), options.http()),
                target.timeoutMillis(),
                response -> ResponseBody.read(response, bytesMax, bytes -> arrival.take((long) PAGE_EXPANSION * bytes))
                        .map(body -> page(response, body, options)));
    }

    private static Scrape.Page page(HttpClientResponse response, Buffer body, ScrapeOptions options) {
        String type = response.getHeader(HttpHeaders.CONTENT_TYPE);
        boolean isKnown = type != null && type.matches("(text/plain|application/openmetrics-text).*");
        return new Scrape.Page(
                body.toString(StandardCharsets.UTF_8), isKnown ? type : options.fallbackType(), body.length());
    }

    /** A list of targets. */
    Future<byte[]> list(int tenant, TargetSource.Listing listing, Arrival arrival) {
        Map<String, String> headers = Map.of(
                "Accept",
                "application/json",
                "Accept-Encoding",
                "gzip",
                "X-Prometheus-Refresh-Interval-Seconds",
                Numbers.plain(listing.refreshMillis() / MILLIS));
        return get(
                new HttpCall("GET", listing.url(), headers, "", as(tenant), listing.http()),
                LIST_MILLIS,
                response -> ResponseBody.read(response, BYTES_MAX, bytes -> arrival.take((long) LIST_EXPANSION * bytes))
                        .map(Buffer::getBytes));
    }

    private <T> Future<T> get(HttpCall call, long timeoutMillis, Function<HttpClientResponse, Future<T>> reader) {
        return connections
                .get(call, timeoutMillis, reader)
                .recover(why -> Future.failedFuture(
                        why instanceof TimeoutException
                                ? new TimeoutException(
                                        "the time-out of " + Durations.text(timeoutMillis) + " has passed")
                                : why));
    }

    /** The tenant with whose rights the jobs of {@code tenant} reach addresses and list files. */
    int as(int tenant) {
        return isLegacy ? Principal.OWNER : tenant;
    }
}
