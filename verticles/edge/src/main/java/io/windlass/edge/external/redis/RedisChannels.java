package io.windlass.edge.external.redis;

import io.vertx.core.AsyncResult;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import io.windlass.edge.external.EngineStatus;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The node's sharded pub/sub subscriptions, on a dedicated connection. Resubscribes after a
 * reconnect. Any thread.
 */
final class RedisChannels {
    private static final long CHECK_MILLIS = 1_000;
    private static final int SILENT_CHECKS_MAX = 5;
    private static final int BATCH_SIZE = 1_000;

    private final RedisClient client;
    private final Vertx vertx;
    private final Listener listener;

    /**
     * An unused channel, resubscribed periodically so that the confirmation acts as a heartbeat.
     */
    private final String beat;

    private final Set<String> all = new LinkedHashSet<>();
    private final EngineStatus status = new EngineStatus(
            "Redis rejects sharded pub/sub, which needs version 7", "Redis accepts sharded pub/sub again");
    private Optional<RedisLine> line = Optional.empty();
    private boolean isConnecting;
    private int silentChecks;

    /** Receives pub/sub events on the connection's event loop. */
    interface Listener {
        /** Called when Redis confirms a subscription. */
        void opened(String channel);

        /** Called for each published message. */
        void told(String channel, Response message);
    }

    /**
     * Starts without subscriptions.
     *
     * @param beat an otherwise unused channel name for heartbeats
     */
    RedisChannels(Vertx vertx, RedisClient client, String beat, Listener listener) {
        this.vertx = vertx;
        this.client = client;
        this.beat = beat;
        this.listener = listener;
        vertx.setPeriodic(CHECK_MILLIS, timer -> check());
    }

    /** Subscribes to {@code channels}. */
    synchronized void add(List<String> channels) {
        all.addAll(channels);
        if (channels.isEmpty()) {
            return;
        }
        if (line.isPresent()) {
            send(Command.SSUBSCRIBE, channels);
        } else {
            connect();
        }
    }

    /** Unsubscribes from {@code channels}. */
    synchronized void remove(List<String> channels) {
        channels.forEach(all::remove);
        send(Command.SUNSUBSCRIBE, channels);
    }

    private synchronized void check() {
        silentChecks++;
        if (silentChecks > SILENT_CHECKS_MAX) {
            line.ifPresent(RedisLine::close);
        }
        if (line.isPresent() && line.get().isClosed()) {
            line = Optional.empty();
        }
        if (line.isPresent()) {
            send(Command.SSUBSCRIBE, List.of(beat));
        } else if (!all.isEmpty()) {
            connect();
        }
    }

    private void connect() {
        if (!isConnecting) {
            isConnecting = true;
            client.line()
                    .compose(known -> RedisLine.open(vertx, client.settings()))
                    .onComplete(this::connected);
        }
    }

    private synchronized void connected(AsyncResult<RedisLine> open) {
        isConnecting = false;
        if (open.succeeded()) {
            silentChecks = 0;
            open.result().listen(this::onMessage);
            line = Optional.of(open.result());
            send(Command.SSUBSCRIBE, List.copyOf(all));
        }
    }

    private void send(Command command, List<String> channels) {
        for (int from = 0; from < channels.size(); from += BATCH_SIZE) {
            Request request = Request.cmd(command);
            channels.subList(from, Math.min(from + BATCH_SIZE, channels.size())).forEach(request::arg);
            line.ifPresent(open -> open.tell(request));
        }
    }

    /** Handles a push message: a list of kind, channel and payload. */
    private void onMessage(Response message) {
        synchronized (this) {
            silentChecks = 0;
        }
        if (message.type() == ResponseType.ERROR) {
            status.failed(new IllegalStateException(message.toString()));
            return;
        }
        String channel = message.get(1).toString();
        switch (message.get(0).toString()) {
            case "smessage" -> listener.told(channel, message.get(2));
            case "ssubscribe" -> {
                status.succeeded();
                if (!channel.equals(beat)) {
                    listener.opened(channel);
                }
            }
            default -> {}
        }
    }
}
