package io.windlass.edge.external.redis;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.windlass.edge.external.EngineStatus;
import io.windlass.edge.external.redis.RedisMasters.Keyed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's connection to Redis. It connects in the background, and again whenever the connection
 * has closed, for as long as the node runs. While Redis is unreachable, requests fail at once. Any
 * thread.
 */
public final class RedisClient {
    private static final Logger LOG = LoggerFactory.getLogger(RedisClient.class);
    private static final long CHECK_MILLIS = 1_000;

    private final Vertx vertx;
    private final RedisSettings settings;

    /** Belongs to no verticle, because undeploying one closes the connections of its context. */
    private final Context context;

    private final EngineStatus status = new EngineStatus(
            "Redis is unreachable; the node continues without it and retries", "Redis is reachable again");
    private Future<RedisMasters> line;

    /** The configured server and the masters that it has named, which take turns when connecting fails. */
    private final List<RedisSettings> seeds = new ArrayList<>();

    private volatile boolean isStopped;
    private volatile boolean isPolicyKnown;

    private RedisClient(Vertx vertx, RedisSettings settings) {
        this.vertx = vertx;
        this.settings = settings;
        this.context = vertx.getOrCreateContext();
        seeds.add(settings);
        this.line = connect();
    }

    /** Begins to connect. */
    public static RedisClient start(Vertx vertx, RedisSettings settings) {
        RedisClient client = new RedisClient(vertx, settings);
        client.context.runOnContext(nothing -> client.check());
        return client;
    }

    RedisSettings settings() {
        return settings;
    }

    /** The connection; one that has closed is replaced first. */
    synchronized Future<RedisMasters> line() {
        if (line.succeeded() && line.result().isClosed() && !isStopped) {
            line.result().close();
            line = connect();
        }
        return line;
    }

    /** Schedules {@code task} after the retry delay, unless the client has stopped. */
    void later(Runnable task) {
        if (!isStopped) {
            vertx.setTimer(CHECK_MILLIS, timer -> task.run());
        }
    }

    /** Closes the connection for good. */
    public synchronized void stop() {
        isStopped = true;
        line.onSuccess(RedisMasters::close);
    }

    /** Connects on a worker, because the first call loads the client's classes, which is slow. */
    private synchronized Future<RedisMasters> connect() {
        RedisSettings seed = seeds.get(0);
        Collections.rotate(seeds, -1);
        return context.executeBlocking(() -> RedisMasters.open(vertx, seed))
                .compose(open -> open)
                .onSuccess(this::opened)
                .onFailure(status::failed);
    }

    /** Reconnects or runs a health check, then schedules the next check. */
    private void check() {
        Future<?> checked = line().failed() ? connect().onSuccess(this::use) : line().compose(RedisMasters::check);
        checked.onComplete(result -> later(this::check));
    }

    private synchronized void use(RedisMasters open) {
        if (isStopped) {
            open.close();
        }
        line = Future.succeededFuture(open);
    }

    private synchronized void opened(RedisMasters open) {
        seeds.clear();
        seeds.add(settings);
        seeds.addAll(open.masters());
        status.succeeded();
        if (!isPolicyKnown) {
            open.send(new Keyed("", Request.cmd(Command.CONFIG)).with("GET", "maxmemory-policy"))
                    .onSuccess(this::warnOfEviction);
        }
    }

    /** Warns if the server's eviction policy may delete leaderboards. */
    private void warnOfEviction(Response policy) {
        isPolicyKnown = true;
        if (policy.toString().contains("allkeys-")) {
            LOG.warn(
                    "Redis may evict leaderboards when its memory is full: {}. Set maxmemory-policy" + " to noeviction",
                    policy);
        }
    }
}
