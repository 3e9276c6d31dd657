package io.windlass.edge.http.push;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.connection.PushConnection;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.node.signals.LiveMeters;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;

/** The conversations of the clients of one event loop. */
public final class Conversations {
    private static final long STEP_MILLIS = 20;
    private static final int STEPS = 100;

    private final Service service;
    private final SharedHttp shared;
    private final Connections connections;
    private final int messageBytesMax;
    private final Set<PushConnection> open = new LinkedHashSet<>();

    /** Limits client messages to {@code messageBytesMax} bytes. */
    public Conversations(Service service, SharedHttp shared, Connections connections, int messageBytesMax) {
        this.service = service;
        this.shared = shared;
        this.connections = connections;
        this.messageBytesMax = messageBytesMax;
    }

    /** Creates the handler for a conversation endpoint. */
    public <S> HttpHandler handler(Feature<S> feature, Endpoint<S> endpoint, Verb.Converse<S> verb) {
        return new ConversationHandler<>(
                StreamReader.of(feature, endpoint, service, shared),
                verb,
                feature,
                service.desks(),
                connections,
                this,
                messageBytesMax);
    }

    /** Counts a connection as open; returns the action to run when it closes. */
    Runnable opened(PushConnection connection) {
        open.add(connection);
        LiveMeters.CONNECTIONS.increment();
        return () -> {
            open.remove(connection);
            LiveMeters.CONNECTIONS.decrement();
        };
    }

    /**
     * Disconnects all clients over up to two seconds, so that they do not all reconnect at once.
     */
    public Future<Void> sendAway(Vertx vertx) {
        Queue<PushConnection> all = new ArrayDeque<>(open);
        if (all.isEmpty()) {
            return Future.succeededFuture();
        }
        int part = (all.size() + STEPS - 1) / STEPS;
        Promise<Void> done = Promise.promise();
        vertx.setPeriodic(STEP_MILLIS, timer -> {
            for (int i = 0; i < part && !all.isEmpty(); i++) {
                all.remove().sendAway();
            }
            if (all.isEmpty()) {
                vertx.cancelTimer(timer);
                done.complete();
            }
        });
        return done.future();
    }
}
