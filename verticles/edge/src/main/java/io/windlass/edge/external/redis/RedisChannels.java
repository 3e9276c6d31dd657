package io.windlass.edge.external.redis;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import io.windlass.edge.external.EngineStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The node's sharded pub/sub subscriptions, on a dedicated connection to each master. Resubscribes after a reconnect,
 * and when a slot has moved. Any thread.
 */
final class RedisChannels {
    private static final long CHECK_MILLIS = 1_000;
    private static final int SILENT_CHECKS_MAX = 5;

    private final RedisClient client;
    private final Vertx vertx;
    private final Listener listener;

    /**
     * An unused channel, resubscribed periodically so that the confirmation acts as a heartbeat.
     */
    private final String beat;

    /** Each channel, with the connection that has confirmed it. */
    private final Map<String, Optional<Subscriber>> all = new HashMap<>();

    private final Map<RedisSettings, Subscriber> subscribers = new HashMap<>();
    private final EngineStatus status = new EngineStatus(
            "Redis rejects sharded pub/sub, which needs version 7", "Redis accepts sharded pub/sub again");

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
        channels.forEach(channel -> all.put(channel, Optional.empty()));
        channels.forEach(channel -> send(Command.SSUBSCRIBE, channel));
    }

    /** Unsubscribes from {@code channels}. */
    synchronized void remove(List<String> channels) {
        channels.forEach(all::remove);
        channels.forEach(channel -> send(Command.SUNSUBSCRIBE, channel));
    }

    private synchronized void check() {
        subscribers.values().forEach(Subscriber::check);
        subscribers.values().removeIf(one -> RedisLine.isLost(one.line));
        all.forEach((channel, confirmed) -> {
            if (confirmed.isEmpty() || RedisLine.isLost(confirmed.get().line)) {
                send(Command.SSUBSCRIBE, channel);
            }
        });
    }

    private void send(Command command, String channel) {
        Future<RedisMasters> masters = client.line();
        if (masters.succeeded()) {
            subscribers
                    .computeIfAbsent(
                            masters.result().owner(channel), server -> new Subscriber(masters.result(), server))
                    .send(command, channel);
        }
    }

    /** The connection to one master, which lasts no longer than the {@link RedisMasters} that named it. */
    private final class Subscriber {
        private final RedisMasters masters;
        private final Future<RedisLine> line;
        private final AtomicInteger silentChecks = new AtomicInteger();

        Subscriber(RedisMasters masters, RedisSettings server) {
            this.masters = masters;
            this.line = RedisLine.open(vertx, server).onSuccess(open -> open.listen(this::onMessage));
        }

        void send(Command command, String channel) {
            line.onSuccess(open -> open.tell(Request.cmd(command).arg(channel)));
        }

        void check() {
            if (silentChecks.incrementAndGet() > SILENT_CHECKS_MAX || masters.isClosed()) {
                line.onSuccess(RedisLine::close);
            } else {
                send(Command.SSUBSCRIBE, beat);
            }
        }

        /** Handles a push message: a list of kind, channel and payload. */
        private void onMessage(Response message) {
            silentChecks.set(0);
            if (message.type() == ResponseType.ERROR) {
                if (!RedisLine.REDIRECT.matcher(message.toString()).find()) {
                    status.failed(new IllegalStateException(message.toString()));
                }
                return;
            }
            String channel = message.get(1).toString();
            switch (message.get(0).toString()) {
                case "smessage" -> listener.told(channel, message.get(2));
                case "ssubscribe" -> {
                    status.succeeded();
                    confirm(channel, Optional.of(this));
                    listener.opened(channel);
                }
                case "sunsubscribe" -> confirm(channel, Optional.empty());
                default -> {}
            }
        }
    }

    private synchronized void confirm(String channel, Optional<Subscriber> by) {
        all.replace(channel, by);
    }
}
