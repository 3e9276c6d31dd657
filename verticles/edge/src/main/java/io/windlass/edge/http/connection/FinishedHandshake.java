package io.windlass.edge.http.connection;

import io.netty.channel.Channel;
import io.vertx.core.net.impl.VertxHandler;
import java.lang.reflect.Field;

/**
 * Frees the HTTP connection and the request from which a WebSocket was made.
 *
 * <p>Vert.x calls the connection factory of a WebSocket once, but keeps it. The factory refers to
 * the handshake, which is nearly half of the memory of an idle socket. Vert.x has no method to drop
 * it; if a new version renames the field, every test of a WebSocket fails.
 */
final class FinishedHandshake {
    private static final Field FACTORY = factoryField();

    private FinishedHandshake() {}

    /** Drops the handshake of {@code channel}, which has become a WebSocket. */
    static void release(Channel channel) {
        VertxHandler<?> handler = channel.pipeline().get(VertxHandler.class);
        if (handler == null) {
            // The client has closed the connection already.
            return;
        }
        try {
            FACTORY.set(handler, null);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot clear " + FACTORY, e);
        }
    }

    private static Field factoryField() {
        try {
            Field field = VertxHandler.class.getDeclaredField("connectionFactory");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new LinkageError("this version of Vert.x has no connectionFactory", e);
        }
    }
}
