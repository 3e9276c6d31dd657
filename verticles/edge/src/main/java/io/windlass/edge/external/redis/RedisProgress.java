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
import java.util.stream.IntStream;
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
            int parent = Lineage.parent(partition);
            return stored(line, parent)
                    .compose(known -> line.send(Keyed.of(Command.SET, line.position(partition), known, "NX"))
                            // Redis may have been emptied between the read and the write.
                            .compose(done -> stored(line, parent))
                            .compose(still -> still >= known
                                    ? Future.succeededFuture(known)
                                    : line.send(Keyed.of(Command.SET, line.position(partition), still))
                                            .map(still)));
        });
    }

    /**
     * The position of a sibling: {@link EventSink#UNKNOWN} until the heir has sent the inherited events. The sibling
     * then reads them once, for the scores that only its rows can name.
     */
    private static Future<Long> behindHeir(RedisMasters line, Ancestry log, long known) {
        long inherited = log.publishedAfter();
        if (known >= inherited) {
            return Future.succeededFuture(known);
        }
        int heir = Lineage.in(Lineage.generation(log.partition()), log.partitionAt(inherited));
        return isComplete(line, heir)
                .compose(isDone -> isDone ? Future.succeededFuture(inherited) : stored(line, heir))
                .compose(sent -> sent < inherited
                        ? Future.succeededFuture(EventSink.UNKNOWN)
                        : isComplete(line, log.partition())
                                // Not 0, so that a restart of the relatives is noticed. No log begins with such a
                                // score.
                                .map(isDone -> isDone ? inherited : Math.max(1, known))
                                .compose(next -> line.send(Keyed.of(Command.SET, line.position(log.partition()), next))
                                        .map(next)));
    }

    private static Future<Boolean> isComplete(RedisMasters line, int partition) {
        return line.send(Keyed.of(Command.ZSCORE, line.complete(), partition)).map(mark -> mark != null);
    }

    /** If Redis has an older position than before, no ranks are read until it has caught up. */
    Future<Long> position(RedisMasters line, Ancestry log) {
        int partition = log.partition();
        long expected = positions.getOrDefault(partition, new Position(line, 0)).sequence();
        return stored(line, partition)
                .compose(known -> {
                    if (known >= expected) {
                        return Future.succeededFuture(known);
                    }
                    LOG.info("Redis is missing scores of partition {}: resending them", partition);
                    Stream<Keyed> incomplete = Stream.of(Keyed.of(Command.ZREM, line.complete(), partition));
                    return line.send(Stream.concat(incomplete, reset(line, overwritten(log, known)))
                                    .toList())
                            .map(known);
                })
                .compose(known -> behindHeir(line, log, known))
                .onSuccess(known -> positions.put(partition, new Position(line, known)));
    }

    /** The relatives whose scores a partition replaces if it sends its events after {@code known} again. */
    private static IntStream overwritten(Ancestry log, long known) {
        int writer = log.partitionAt(Math.max(known, log.publishedAfter()) + 1);
        return Lineage.descendants(writer, Lineage.generation(log.partition())).filter(one -> one != log.partition());
    }

    private static Stream<Keyed> reset(RedisMasters line, IntStream partitions) {
        return partitions
                .boxed()
                .flatMap(one -> Stream.of(
                        Keyed.of(Command.ZREM, line.complete(), one), Keyed.of(Command.SET, line.position(one), 0)));
    }

    boolean isOwn(EventSink.Told drop, String routedId) {
        List<Integer> all = partitions.get();
        int index =
                Route.of(drop.notice().tenant(), routedId).partition(all.size()).orElseThrow();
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
                : reset(line, Lineage.descendants(Lineage.root(partition), generation))
                        .toList();
        return line.send(reset).compose(gone -> Future.failedFuture("Resending all scores to Redis"));
    }

    /** The partition that has logged an event, or its heir. */
    int sender(Moment moment) {
        return Lineage.in(Lineage.generation(partitions.get().get(0)), moment.partition());
    }
}
