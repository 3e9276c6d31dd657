package io.windlass.edge.http.connection;

import io.netty.channel.Channel;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a quiet WebSocket open as long as its client responds.
 *
 * <p>A web page cannot send pings, so the server does; browsers answer automatically. Vert.x closes
 * the connection when nothing arrives within the idle timeout. Used on the connection's loop.
 */
final class SocketPings {
    private static final int PINGS_PER_LIMIT = 3;

    private SocketPings() {}

    /** Upgrades a request to a WebSocket and starts pinging it. */
    static Future<ServerWebSocket> upgrade(
            HttpServerRequest request, Channel channel, Duration idle) {
        long nanos = idle.toNanos();
        channel.pipeline().addFirst(new IdleStateHandler(nanos, 0, 0, TimeUnit.NANOSECONDS));
        return request.toWebSocket()
                .onSuccess(socket -> begin(socket, channel, nanos / PINGS_PER_LIMIT));
    }

    private static void begin(ServerWebSocket socket, Channel channel, long nanos) {
        ScheduledFuture<?> pings =
                channel.eventLoop()
                        .scheduleAtFixedRate(
                                () -> ping(socket), nanos, nanos, TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(gone -> pings.cancel(false));
    }

    private static void ping(ServerWebSocket socket) {
        if (!socket.isClosed() && !socket.writeQueueFull()) {
            socket.writePing(Buffer.buffer());
        }
    }
}
