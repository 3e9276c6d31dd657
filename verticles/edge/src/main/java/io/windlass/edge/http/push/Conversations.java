package io.windlass.edge.http.push;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.node.signals.LiveConnections;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;

/** The conversations of the clients of one event loop. */
public final class Conversations {
    private final Service service;
    private final SharedHttp shared;
    private final Connections connections;
    private final int messageBytesMax;
    private final LiveConnections live = new LiveConnections();

    /** Limits client messages to {@code messageBytesMax} bytes. */
    public Conversations(
            Service service, SharedHttp shared, Connections connections, int messageBytesMax) {
        this.service = service;
        this.shared = shared;
        this.connections = connections;
        this.messageBytesMax = messageBytesMax;
    }

    /** Creates the handler for a conversation endpoint. */
    public <S> HttpHandler handler(
            Feature<S> feature, Endpoint<S> endpoint, Verb.Converse<S> verb) {
        return new ConversationHandler<>(
                StreamReader.of(endpoint, service, shared),
                verb,
                onDesk -> service.desks().find(feature, onDesk),
                connections,
                live,
                messageBytesMax);
    }

    /** Disconnects all clients gradually at shutdown. */
    public Future<Void> sendAway(Vertx vertx) {
        return live.sendAway(vertx);
    }
}
