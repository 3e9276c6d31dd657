package io.windlass.edge.http.push;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.http.connection.PushConnection;
import io.windlass.edge.http.connection.TextSocket;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.DeskFinder;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens a conversation over a WebSocket (RFC 6455) if the client requests one, or else over
 * receive-only server-sent events.
 *
 * @param desks finds the desk of the calling event loop
 * @param connections the server's HTTP connections
 * @param live the event loop's live connections
 * @param messageBytesMax the longest message of a client
 */
record ConversationHandler<S>(
        StreamReader reader,
        Verb.Converse<S> verb,
        Feature<S> feature,
        DeskFinder desks,
        Connections connections,
        Conversations live,
        int messageBytesMax)
        implements HttpHandler {
    private static final long LOOK_MILLIS = 500;

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        reader.read(request, path, connections).ifPresent(read -> open(request, read));
    }

    private void open(HttpServerRequest request, Request read) {
        // A connection can only become a WebSocket while its request has not ended.
        request.pause();
        desks.isUnfounded(feature, isUnfounded -> {
            if (isUnfounded) {
                connect(request, read, this::awaitGroup);
                return;
            }
            desks.find(
                    feature,
                    found -> found.ifPresentOrElse(
                            desk -> connect(request, read, client -> client.join(desk)),
                            () -> Responder.send(request.resume().response(), StreamReader.STARTING)));
        });
    }

    /** Listening creates no group: the connection is silent until a write has done so. */
    private void awaitGroup(LiveConnection client) {
        if (!client.isWaiting()) {
            return;
        }
        Vertx.currentContext()
                .owner()
                .setTimer(
                        LOOK_MILLIS,
                        timer -> desks.isUnfounded(feature, isUnfounded -> {
                            if (isUnfounded) {
                                awaitGroup(client);
                            } else {
                                desks.find(
                                        feature,
                                        found -> found.ifPresentOrElse(client::join, () -> awaitGroup(client)));
                            }
                        }));
    }

    private void connect(HttpServerRequest request, Request read, Consumer<LiveConnection> onOpen) {
        request.resume();
        if (request.response().closed()) {
            // The client has already disconnected, so a close handler would never run.
            return;
        }
        Responder.attempt(request.response(), () -> {
            if (request.canUpgradeToWebSocket()) {
                // One write is in flight at a time: a slow client gets the newest state, not a backlog.
                connections.upgrade(request, 0, socket -> {
                    LiveConnection client = begin(socket, read);
                    onOpen.accept(client);
                    socket.read(messageBytesMax, message -> hear(client, socket, message));
                });
            } else if (request.method().equals(HttpMethod.HEAD)) {
                request.response().end();
            } else {
                EventStream events = new EventStream(request);
                events.heartbeat();
                onOpen.accept(begin(events, read));
            }
        });
    }

    /** A message creates the group, and the later ones wait for that. */
    private void hear(LiveConnection client, TextSocket socket, byte[] message) {
        if (!client.isWaiting()) {
            client.hear(socket, message);
            return;
        }
        socket.pause();
        desks.find(feature, found -> {
            found.ifPresentOrElse(client::join, socket::sendAway);
            if (!socket.isClosed()) {
                client.hear(socket, message);
            }
            socket.resume();
        });
    }

    private LiveConnection begin(PushConnection connection, Request read) {
        LiveConnection client = new LiveConnection(connection, verb, read);
        client.begin(live.opened(connection));
        return client;
    }
}
