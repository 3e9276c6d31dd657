package io.windlass.edge.node.signals;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.signal.Conversation;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/** The live connections of one event loop, which are closed gradually at shutdown. */
public final class LiveConnections {
    private static final long STEP_MILLIS = 20;
    private static final int STEPS = 100;

    /** The reconnect delay suggested to clients at shutdown. */
    private static final int RETURN_SECONDS = 2;

    private final Set<LiveConnection> open = new LinkedHashSet<>();

    /** Wraps a conversation to run {@code onClose} when it closes. */
    private record Open(Conversation conversation, Runnable onClose) implements Conversation {
        @Override
        public Optional<Malformed> hear(Map<String, Object> members, long nowNanos) {
            return conversation.hear(members, nowNanos);
        }

        @Override
        public void ready() {
            conversation.ready();
        }

        @Override
        public void close() {
            onClose.run();
            conversation.close();
        }
    }

    /** Begins a conversation on a connection that has just opened. */
    public void begin(LiveConnection connection, Conversation conversation) {
        open.add(connection);
        LiveMeters.CONNECTIONS.increment();
        connection.begin(new Open(conversation, () -> closed(connection)));
    }

    private void closed(LiveConnection connection) {
        if (open.remove(connection)) {
            LiveMeters.CONNECTIONS.decrement();
        }
    }

    /** The number of open connections. */
    public int count() {
        return open.size();
    }

    /**
     * Disconnects all clients over up to two seconds, so that they do not all reconnect at once.
     */
    public Future<Void> sendAway(Vertx vertx) {
        Queue<LiveConnection> all = new ArrayDeque<>(open);
        if (all.isEmpty()) {
            return Future.succeededFuture();
        }
        int part = (all.size() + STEPS - 1) / STEPS;
        Promise<Void> done = Promise.promise();
        vertx.setPeriodic(
                STEP_MILLIS,
                timer -> {
                    for (int i = 0; i < part && !all.isEmpty(); i++) {
                        all.remove().sendAway(RETURN_SECONDS);
                    }
                    if (all.isEmpty()) {
                        vertx.cancelTimer(timer);
                        done.complete();
                    }
                });
        return done.future();
    }
}
