package io.windlass.edge.external.redis;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.windlass.edge.external.EngineStatus;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * One pipelined connection to Redis, shared by all requests. It closes when a reply times out or
 * shows that the server is no longer the master.
 */
final class RedisLine {
    /** The error with which a node of a cluster names the host and port of a key. */
    static final Pattern REDIRECT = Pattern.compile("(?:MOVED|ASK) \\d+ (\\S*):(\\d+)");

    private static final int CONNECT_MILLIS = 3_000;
    private static final int REPLY_SECONDS = 5;

    /** The limit of pending requests; exceeding it closes the connection. */
    private static final int REQUESTS_MAX = 1 << 16;

    private final Redis client;
    private final RedisConnection connection;
    private final RedisSettings settings;
    private volatile boolean isClosed;

    private RedisLine(Redis client, RedisConnection connection, RedisSettings settings) {
        this.client = client;
        this.settings = settings;
        this.connection = connection;
        connection.endHandler(end -> close());
        connection.exceptionHandler(problem -> close());
    }

    /** Resolves the name of the server and connects; fails while Redis loads its data. */
    static Future<RedisLine> open(Vertx vertx, RedisSettings settings) {
        NetClientOptions tcp = new NetClientOptions()
                .setConnectTimeout(CONNECT_MILLIS)
                .setTcpKeepAlive(true)
                .setTcpUserTimeout((int) TimeUnit.SECONDS.toMillis(REPLY_SECONDS));
        tcp.setHostnameVerificationAlgorithm("HTTPS");
        settings.trust().ifPresent(tcp::setTrustOptions);
        Redis client = Redis.createClient(
                vertx,
                new RedisOptions()
                        .setConnectionString(settings.server())
                        .setNetClientOptions(tcp)
                        .setMaxWaitingHandlers(REQUESTS_MAX));
        return client.connect()
                .timeout(REPLY_SECONDS, TimeUnit.SECONDS)
                .map(connection -> new RedisLine(client, connection, settings))
                .compose(line -> line.check().map(line))
                .onFailure(problem -> client.close());
    }

    static boolean isLost(Future<RedisLine> line) {
        return line.failed() || (line.succeeded() && line.result().isClosed);
    }

    /** Checks that Redis responds by reading a key that never exists. */
    Future<Response> check() {
        return send(Request.cmd(Command.GET).arg(settings.prefix() + "partition/0"))
                .recover(problem -> REDIRECT.matcher(problem.toString()).find()
                        ? Future.succeededFuture()
                        : Future.failedFuture(problem));
    }

    /** The reply to a request; a reply that is an error fails the future. */
    Future<Response> send(Request request) {
        return watch(connection.send(request));
    }

    /** Sends {@code requests} as a pipeline; any error reply fails the future. */
    Future<List<Response>> send(List<Request> requests) {
        return watch(connection.batch(requests));
    }

    /** Passes push messages to {@code listener}; afterwards, send only with {@link #tell}. */
    void listen(Consumer<Response> listener) {
        connection.handler(listener::accept);
    }

    /** Sends a request whose replies arrive as push messages. */
    void tell(Request request) {
        connection.send(request).onFailure(problem -> close());
    }

    void close() {
        isClosed = true;
        client.close();
    }

    private <T> Future<T> watch(Future<T> reply) {
        return reply.timeout(REPLY_SECONDS, TimeUnit.SECONDS).onFailure(problem -> {
            if (!isRefusal(problem) || isNoMaster(problem)) {
                close();
            }
        });
    }

    /**
     * Whether {@code problem} is an error reply from Redis, not the client's own CONNECTION_CLOSED.
     */
    static boolean isRefusal(Throwable problem) {
        return problem instanceof Response && !problem.toString().contains("CONNECTION_CLOSED");
    }

    /** Detects a failover, after which reconnecting may reach the new master. */
    private static boolean isNoMaster(Throwable problem) {
        String reply = problem.toString();
        return reply.contains("READONLY ") || reply.contains("MASTERDOWN ");
    }

    /** Logs an error reply. A lost connection is logged by the client. */
    static void logRefusal(EngineStatus status, Throwable problem) {
        if (isRefusal(problem)) {
            status.failed(problem);
        }
    }
}
