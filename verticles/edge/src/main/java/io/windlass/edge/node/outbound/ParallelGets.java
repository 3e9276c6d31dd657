package io.windlass.edge.node.outbound;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.PoolOptions;
import io.windlass.kernel.effect.HttpCall;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Sends many requests side by side, as scrapes need. Any thread. */
public final class ParallelGets {
    private static final int CONNECT_MILLIS = 10_000;

    /**
     * Requests do not wait for a connection. Vert.x allocates a pool's maximum for each address, so only
     * an address with many requests under way gets a large one.
     */
    private static final int[] POOL_SIZES = {64, 1_024, 20_000};

    private final Context context;
    private final TreeMap<Integer, HttpExchanges> pools = new TreeMap<>();

    /** The requests under way by host and port; used on {@link #context}. */
    private final Map<String, Integer> busy = new HashMap<>();

    public ParallelGets(Vertx vertx, Context context, EgressSettings settings) {
        this.context = context;
        for (int size : POOL_SIZES) {
            HttpClientOptions options = new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS);
            PoolOptions pool = new PoolOptions().setHttp1MaxSize(size);
            pools.put(size, new HttpExchanges(vertx, new Egress(vertx, settings, options, pool)));
        }
    }

    /** Sends a request that may be repeated, and reads its response. */
    public <T> Future<T> get(HttpCall call, long timeoutMillis, Function<HttpClientResponse, Future<T>> reader) {
        Promise<T> page = Promise.promise();
        String server = HttpUrl.read(call.url())
                .map(url -> url.host() + ":" + url.port())
                .orElse("");
        context.runOnContext(begin -> {
            int count = Math.min(busy.merge(server, 1, Integer::sum), pools.lastKey());
            Future.succeededFuture(pools.ceilingEntry(count).getValue())
                    .compose(pool -> send(pool, call, timeoutMillis, reader))
                    .onComplete(done -> context.runOnContext(end -> release(server)))
                    .onComplete(page);
        });
        return page.future();
    }

    /** Asks again if the server closes an idle connection just as the request goes out. */
    private static <T> Future<T> send(
            HttpExchanges pool, HttpCall call, long timeoutMillis, Function<HttpClientResponse, Future<T>> reader) {
        long start = System.nanoTime();
        AtomicBoolean isAnswered = new AtomicBoolean();
        return pool.send(call, timeoutMillis, reader.andThen(body -> {
                    isAnswered.set(true);
                    return body;
                }))
                .recover(why -> {
                    long left = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
                    boolean isClosed = why instanceof HttpClosedException
                            || String.valueOf(why.getMessage()).contains("Connection reset");
                    return isClosed && !isAnswered.get() && left > 0
                            ? pool.send(call, left, reader)
                            : Future.failedFuture(why);
                });
    }

    private void release(String server) {
        busy.compute(server, (same, count) -> count == 1 ? null : count - 1);
    }
}
