package io.windlass.edge.external.redis;

import io.vertx.core.Future;
import io.vertx.redis.client.Command;
import io.windlass.edge.external.redis.RedisMasters.Keyed;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.EventSink;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The position of each partition that Redis stores. It is written after all earlier scores and on the same connection,
 * so a Redis restart that loses some of them is detected.
 *
 * <p>After a split, the heir goes on from its parent's position. Its sibling waits until the inherited scores have
 * arrived, so that they do not replace newer ones.
 */
final class RedisProgress {
    private static final Logger LOG = LoggerFactory.getLogger(RedisProgress.class);

    private final Supplier<List<Integer>> partitions;
    private final Map<Integer, Position> positions = new ConcurrentHashMap<>();

    /**
     * A partition's last known position in Redis.
     *
     * @param line the connection that reported it
     */
    private record Position(RedisMasters line, long sequence) {}

    RedisProgress(Supplier<List<Integer>> partitions) {
        this.partitions = partitions;
    }

    void complete(int partition) {
        RedisMasters line = positions.get(partition).line();
        line.send(Keyed.of(Command.ZADD, line.complete(), Lineage.generation(partition) + 1, partition));
    }

    /** The position that Redis has of a partition, or else of its nearest ancestor. */
    private static Future<Long> stored(RedisMasters line, int partition) {
        return line.send(Keyed.of(Command.GET, line.position(partition))).compose(found -> {
            if (found != null || Lineage.generation(partition) == 0) {
                return Future.succeededFuture(found == null ? 0 : found.toLong());
            }
            return stored(line, Lineage.parent(partition))
                    .compose(known -> line.send(Keyed.of(Command.SET, line.position(partition), known, "NX"))
                            .map(known));
        });
    }

    /** Passes over the events that an heir sends; {@link EventSink#UNKNOWN} until it has. */
    private static Future<Long> behindHeir(RedisMasters line, Ancestry log, long known) {
        long inherited = log.publishedAfter();
        if (known >= inherited) {
            return Future.succeededFuture(known);
        }
        int heir = Lineage.in(Lineage.generation(log.partition()), log.partitionAt(inherited));
        return line.send(Keyed.of(Command.ZSCORE, line.complete(), heir))
                .compose(complete -> complete != null ? Future.succeededFuture(inherited) : stored(line, heir))
                .compose(sent -> sent < inherited
                        ? Future.succeededFuture(EventSink.UNKNOWN)
                        : line.send(Keyed.of(Command.SET, line.position(log.partition()), inherited))
                                .map(inherited));
    }

    /** If Redis has an older position than before, no ranks are read until it has caught up. */
    Future<Long> position(RedisMasters line, Ancestry log) {
        int partition = log.partition();
        long expected = positions.getOrDefault(partition, new Position(line, 0)).sequence();
        Keyed incomplete = Keyed.of(Command.ZREM, line.complete(), partition);
        return stored(line, partition)
                .compose(known -> {
                    if (known >= expected) {
                        return Future.succeededFuture(known);
                    }
                    LOG.info("Redis is missing scores of partition {}: resending them", partition);
                    return line.send(incomplete).map(known);
                })
                .compose(known -> behindHeir(line, log, known))
                .onSuccess(known -> positions.put(partition, new Position(line, known)));
    }

    boolean isOwn(EventSink.Told drop, String member) {
        List<Integer> all = partitions.get();
        int index =
                Route.of(drop.notice().tenant(), member).partition(all.size()).orElseThrow();
        return Lineage.descends(all.get(index), drop.moment().partition());
    }

    /** Stores the new position; fails if the previous one shows that Redis has lost data. */
    Future<Void> advance(RedisMasters line, Moment last) {
        int partition = sender(last);
        String key = line.position(partition);
        return line.send(Keyed.of(Command.SET, key, last.sequence(), "GET")).compose(before -> {
            Position now = new Position(line, last.sequence());
            Position expected = positions.put(partition, now);
            return (before == null ? 0 : before.toLong()) >= expected.sequence()
                    ? Future.succeededFuture()
                    : restart(line, partition);
        });
    }

    /** Deletes the position, so that Redis gets everything again. */
    Future<Void> restart(RedisMasters line, int partition) {
        int generation = Lineage.generation(partition);
        // Inherited scores replace those of all relatives, so these begin anew as well.
        List<Keyed> reset = generation == 0
                ? List.of(Keyed.of(Command.DEL, line.position(partition)))
                : Lineage.descendants(Lineage.root(partition), generation)
                        .boxed()
                        .flatMap(one -> Stream.of(
                                Keyed.of(Command.ZREM, line.complete(), one),
                                Keyed.of(Command.SET, line.position(one), 0)))
                        .toList();
        return line.send(reset).compose(gone -> Future.failedFuture("Resending all scores to Redis"));
    }

    /** The partition that has logged an event, or its heir. */
    int sender(Moment moment) {
        return Lineage.in(Lineage.generation(partitions.get().get(0)), moment.partition());
    }
}
