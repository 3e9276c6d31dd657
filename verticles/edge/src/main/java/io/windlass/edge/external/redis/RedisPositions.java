package io.windlass.edge.external.redis;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.windlass.edge.external.EngineStatus;
import io.windlass.edge.external.redis.RedisMasters.Keyed;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.spi.locations.Positions;
import io.windlass.kernel.spi.locations.Trails;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the newest location of each subject in Redis until it expires, and publishes it on a
 * sharded channel with the name of the key. Any thread.
 *
 * <pre>
 *   SET friends:ann {"user":"ann","latitude":37.5,"longitude":127,"updated_at":"..."} PX 600000
 *   SPUBLISH friends:ann (the same)
 * </pre>
 */
public final class RedisPositions implements Positions {
    private static final long PERIOD_MILLIS = 20;
    private static final int BATCH_SIZE = 1_000;

    /** The limit of subjects with unsent locations; beyond it, the oldest update is dropped. */
    private static final int WAITING_MAX = 100_000;

    /** The end of an update that removes the key. */
    private static final long ERASED = 0;

    private final Vertx vertx;
    private final RedisClient client;
    private final PositionText text;
    private final Clock clock;
    private final RedisFollowings followings;
    private final Map<String, Update> waiting = new LinkedHashMap<>();
    private final EngineStatus status =
            new EngineStatus("Redis rejects locations; they are buffered", "Redis accepts locations again");

    private record Update(Trails.Thing thing, Trails.Location step, long endNanos) {}

    /**
     * Starts exchanging locations over the node's connection.
     *
     * @param prefix the prefix of all keys and channels
     */
    public RedisPositions(Vertx vertx, RedisClient client, Clock clock, String prefix) {
        this.vertx = vertx;
        this.client = client;
        this.clock = clock;
        this.text = new PositionText(prefix, clock);
        this.followings = new RedisFollowings(vertx, client, text);
        vertx.setTimer(PERIOD_MILLIS, timer -> send());
    }

    @Override
    public void erase(Trails.Thing thing) {
        tell(thing, new Trails.Location(0, 0, 0), ERASED);
    }

    @Override
    public void tell(Trails.Thing thing, Trails.Location step, long endNanos) {
        synchronized (waiting) {
            String key = text.key(thing);
            waiting.remove(key);
            waiting.put(key, new Update(thing, step, endNanos));
            if (waiting.size() > WAITING_MAX) {
                waiting.remove(waiting.keySet().iterator().next());
            }
        }
    }

    @Override
    public Following open() {
        return followings.open();
    }

    /** Sends one batch and schedules the next. */
    private void send() {
        client.line()
                .compose(this::send)
                .onFailure(problem -> client.later(this::send))
                .onSuccess(sent -> {
                    boolean isMore = sent == BATCH_SIZE;
                    vertx.setTimer(isMore ? 1 : PERIOD_MILLIS, timer -> send());
                });
    }

    /** Sends the oldest queued locations; completes with their count. */
    private Future<Integer> send(RedisMasters line) {
        Map<String, Update> batch = take();
        List<Keyed> requests = new ArrayList<>(2 * batch.size());
        batch.forEach((key, update) -> add(key, update, requests));
        if (requests.isEmpty()) {
            return Future.succeededFuture(batch.size());
        }
        return line.send(requests)
                .onSuccess(taken -> status.succeeded())
                .onFailure(problem -> {
                    requeue(batch);
                    RedisLine.logRefusal(status, problem);
                })
                .map(batch.size());
    }

    private Map<String, Update> take() {
        Map<String, Update> batch = new LinkedHashMap<>();
        synchronized (waiting) {
            var oldest = waiting.entrySet().iterator();
            while (oldest.hasNext() && batch.size() < BATCH_SIZE) {
                var entry = oldest.next();
                batch.put(entry.getKey(), entry.getValue());
                oldest.remove();
            }
        }
        return batch;
    }

    /** Requeues a failed batch, except for subjects that have a newer location. */
    private void requeue(Map<String, Update> batch) {
        synchronized (waiting) {
            batch.forEach((key, update) -> {
                if (waiting.size() < WAITING_MAX) {
                    waiting.putIfAbsent(key, update);
                }
            });
        }
    }

    private void add(String key, Update update, List<Keyed> requests) {
        long millis = TimeUnit.NANOSECONDS.toMillis(update.endNanos() - clock.epochNanos());
        if (update.endNanos() == ERASED) {
            requests.add(Keyed.of(Command.DEL, key));
        } else if (millis > 0) {
            String json = text.write(update.thing(), update.step());
            requests.add(Keyed.of(Command.SET, key, json, "PX", millis));
            requests.add(Keyed.of(Command.SPUBLISH, key, json));
        }
    }
}
