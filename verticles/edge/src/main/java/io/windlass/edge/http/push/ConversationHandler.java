package io.windlass.edge.http.push;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.http.connection.PushConnection;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.DeskFinder;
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
        Feature<S> feature,
        DeskFinder desks,
        Connections connections,
        Conversations live,
        int messageBytesMax)
        implements HttpHandler {
    private static final long LOOK_MILLIS = 500;

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        reader.read(request, path).ifPresent(read -> open(request, read));
    }

    private void open(HttpServerRequest request, Request read) {
        // A connection can only become a WebSocket while its request has not ended.
        request.pause();
        desks.isUnfounded(feature, isUnfounded -> {
            if (!isUnfounded || request.canUpgradeToWebSocket()) {
                findDesk(request, read);
                return;
            }
            request.resume();
            Responder.attempt(request.response(), () -> stream(request, events -> awaitGroup(request, events, read)));
        });
    }

    /** A client that can only listen creates no group: its stream is silent until a write has done so. */
    private void awaitGroup(HttpServerRequest request, EventStream events, Request read) {
        Vertx.currentContext()
                .owner()
                .setTimer(
                        LOOK_MILLIS,
                        timer -> desks.isUnfounded(feature, isUnfounded -> {
                            Consumer<Optional<OpenDesk>> onDesk = found -> {
                                if (!request.response().closed()
                                        && !request.response().ended()) {
                                    found.ifPresentOrElse(
                                            desk -> begin(events, read, desk), () -> awaitGroup(request, events, read));
                                }
                            };
                            if (isUnfounded) {
                                onDesk.accept(Optional.empty());
                            } else {
                                desks.find(feature, onDesk);
                            }
                        }));
    }

    private void findDesk(HttpServerRequest request, Request read) {
        desks.find(feature, desk -> {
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
        } else {
            stream(request, events -> begin(events, read, found.get()));
        }
    }

    private static void stream(HttpServerRequest request, Consumer<EventStream> onOpen) {
        if (request.method().equals(HttpMethod.HEAD)) {
            request.response().end();
        } else {
            EventStream events = new EventStream(request);
            events.heartbeat();
            onOpen.accept(events);
        }
    }

    private LiveConnection begin(PushConnection connection, Request read, OpenDesk desk) {
        LiveConnection client = new LiveConnection(connection, desk);
        client.begin(verb.opening().open(desk.desk(), read, client), live.opened(connection));
        desk.wake();
        return client;
    }
}
