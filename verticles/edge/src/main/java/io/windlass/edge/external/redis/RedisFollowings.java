package io.windlass.edge.external.redis;

import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Response;
import io.windlass.base.wire.Id128;
import io.windlass.edge.external.redis.RedisMasters.Keyed;
import io.windlass.kernel.spi.locations.Positions;
import io.windlass.kernel.spi.locations.Trails;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Subscribes to the locations that this node's partitions follow. Reads the stored location after
 * each subscription is confirmed, so that no update is missed. Any thread.
 */
final class RedisFollowings implements RedisChannels.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(RedisFollowings.class);
    private static final long PERIOD_MILLIS = 20;
    private static final int BATCH_SIZE = 1_000;

    /** The queue limit per partition; further location updates are dropped. */
    private static final int UPDATES_MAX = 100_000;

    private final RedisClient client;
    private final PositionText text;
    private final RedisChannels channels;
    private final Map<String, Followed> all = new HashMap<>();

    /** The subscriptions added since the last tick. */
    private final Set<String> added = new LinkedHashSet<>();

    private final Set<String> removed = new LinkedHashSet<>();

    /** Newly subscribed keys whose stored location has yet to be read. */
    private final Set<String> opened = new LinkedHashSet<>();

    private boolean hasWarned;

    private record Followed(Trails.Thing thing, Inbox reader) {}

    /** Starts without subscriptions. */
    RedisFollowings(Vertx vertx, RedisClient client, PositionText text) {
        this.client = client;
        this.text = text;
        this.channels = new RedisChannels(vertx, client, text.prefix(), this);
        vertx.setPeriodic(PERIOD_MILLIS, timer -> turn());
    }

    Positions.Following open() {
        return new Inbox();
    }

    private synchronized void turn() {
        channels.remove(drain(removed));
        channels.add(drain(added));
        List<String> keys = opened.stream().limit(BATCH_SIZE).toList();
        keys.forEach(opened::remove);
        if (!keys.isEmpty()) {
            read(keys);
        }
    }

    private static List<String> drain(Set<String> keys) {
        List<String> all = List.copyOf(keys);
        keys.clear();
        return all;
    }

    private void read(List<String> keys) {
        // Unlike GET, it takes a key of another type for a missing one.
        List<Keyed> requests =
                keys.stream().map(key -> Keyed.of(Command.MGET, key)).toList();
        client.line()
                .compose(line -> line.send(requests))
                .onFailure(problem -> client.later(() -> keys.forEach(this::opened)))
                .onSuccess(places -> {
                    for (int i = 0; i < keys.size(); i++) {
                        if (places.get(i).get(0) != null) {
                            told(keys.get(i), places.get(i).get(0));
                        }
                        loaded(keys.get(i));
                    }
                });
    }

    private synchronized void loaded(String key) {
        Followed followed = all.get(key);
        if (followed != null) {
            followed.reader().loaded.add(followed.thing().key());
        }
    }

    @Override
    public synchronized void opened(String channel) {
        if (all.containsKey(channel)) {
            opened.add(channel);
        }
    }

    @Override
    public void told(String key, Response json) {
        Followed followed;
        synchronized (this) {
            followed = all.get(key);
        }
        if (followed != null) {
            text.read(json)
                    .ifPresentOrElse(
                            step -> followed.reader().waiting.offer(new Update(followed.thing(), step)),
                            () -> warn(key));
        }
    }

    private synchronized void warn(String key) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn("Redis has something other than a location at {}, and maybe elsewhere", key);
        }
    }

    private record Update(Trails.Thing thing, Trails.Location step) {}

    /** The subscriptions of one partition and its queue of location updates. */
    private final class Inbox implements Positions.Following {
        private final Queue<Update> waiting = new LinkedBlockingQueue<>(UPDATES_MAX);

        /** The things whose stored location the partition has not taken yet. Used on its loop. */
        private final Set<Id128> loading = new HashSet<>();

        /** Those of them that Redis has answered for. */
        private final List<Id128> loaded = new ArrayList<>();

        @Override
        public boolean isLoading(Id128 thing) {
            return loading.contains(thing);
        }

        @Override
        public void add(Trails.Thing thing) {
            loading.add(thing.key());
            synchronized (RedisFollowings.this) {
                all.put(text.key(thing), new Followed(thing, this));
                added.add(text.key(thing));
            }
        }

        @Override
        public void remove(Trails.Thing thing) {
            loading.remove(thing.key());
            remove(text.key(thing));
        }

        private void remove(String key) {
            synchronized (RedisFollowings.this) {
                Followed followed = all.get(key);
                if (followed != null && followed.reader() == this) {
                    all.remove(key);
                    if (!added.remove(key)) {
                        removed.add(key);
                    }
                }
            }
        }

        @Override
        public void take(BiConsumer<Trails.Thing, Trails.Location> reader) {
            synchronized (RedisFollowings.this) {
                loaded.forEach(loading::remove);
                loaded.clear();
            }
            for (Update told = waiting.poll(); told != null; told = waiting.poll()) {

                reader.accept(told.thing(), told.step());
            }
        }

        @Override
        public void close() {
            synchronized (RedisFollowings.this) {
                all.entrySet().stream()
                        .filter(entry -> entry.getValue().reader() == this)
                        .map(Map.Entry::getKey)
                        .toList()
                        .forEach(this::remove);
            }
        }
    }
}
