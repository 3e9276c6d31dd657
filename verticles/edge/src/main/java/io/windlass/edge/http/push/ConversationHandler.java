package io.windlass.edge.http.push;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.http.connection.PushConnection;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.signal.OpenDesk;
import java.util.List;
import java.util.Optional;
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
        Consumer<Consumer<Optional<OpenDesk>>> desks,
        Connections connections,
        Conversations live,
        int messageBytesMax)
        implements HttpHandler {

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        reader.read(request, path).ifPresent(read -> open(request, read));
    }

    private void open(HttpServerRequest request, Request read) {
        // A connection can only become a WebSocket while its request has not ended.
        request.pause();
        desks.accept(desk -> {
            request.resume();
            Responder.attempt(request.response(), () -> begin(request, read, desk));
        });
    }

    private void begin(HttpServerRequest request, Request read, Optional<OpenDesk> found) {
        if (found.isEmpty()) {
            Responder.send(request.response(), StreamReader.STARTING);
        } else if (request.response().closed()) {
            // The client has already disconnected, so a close handler would never run.
            return;
        } else if (request.canUpgradeToWebSocket()) {
            // One write is in flight at a time: a slow client gets the newest state, not a backlog.
            connections.upgrade(request, 0, socket -> {
                LiveConnection client = begin(socket, read, found.get());
                socket.read(messageBytesMax, message -> client.hear(socket, message));
            });
        } else if (request.method().equals(HttpMethod.HEAD)) {
            request.response().end();
        } else {
            EventStream events = new EventStream(request);
            events.heartbeat();
            begin(events, read, found.get());
        }
    }

    private LiveConnection begin(PushConnection connection, Request read, OpenDesk desk) {
        LiveConnection client = new LiveConnection(connection, desk);
        client.begin(verb.opening().open(desk.desk(), read, client), live.opened(connection));
        desk.wake();
        return client;
    }
}
