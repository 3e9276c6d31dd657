package io.windlass.edge.http.pages;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.connection.TextSocket;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import java.util.List;

/**
 * A WebSocket (RFC 6455) that pushes the node's statistics to the console once a second. Slow
 * clients miss updates; client messages are ignored. Used on one event loop.
 */
final class LiveHandler implements HttpHandler {
    private static final long EVERY_MILLIS = 1_000;
    private static final int SOCKETS_MAX = 32;

    private final Vertx vertx;
    private final NodeStatus status;
    private final Connections connections;
    private int sockets;

    LiveHandler(Vertx vertx, NodeStatus status, Connections connections) {
        this.vertx = vertx;
        this.status = status;
        this.connections = connections;
    }

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        if (!request.canUpgradeToWebSocket()) {
            Responder.send(
                    request.response(), Problem.of(ProblemKind.BAD_REQUEST, "this path requires a WebSocket upgrade"));
        } else if (sockets >= SOCKETS_MAX) {
            request.response().setStatusCode(503).putHeader("Retry-After", "10").end();
        } else {
            connections.upgrade(request, 0, this::feed);
        }
    }

    private void feed(TextSocket socket) {
        sockets++;
        push(socket);
        long timer = vertx.setPeriodic(EVERY_MILLIS, tick -> push(socket));
        socket.begin(() -> {}, () -> {
            sockets--;
            vertx.cancelTimer(timer);
        });
    }

    private void push(TextSocket socket) {
        if (!socket.isFull()) {
            socket.send(JsonWriter.write(status.live()).getBytes());
            socket.flush();
        }
    }
}
