package io.windlass.edge.external.redis;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Response;
import io.windlass.edge.external.EngineStatus;
import io.windlass.edge.external.redis.RedisMasters.Keyed;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.EventSink;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes scores to Redis sorted sets. Notices carry absolute scores, so writes are idempotent.
 *
 * <p>Redis also stores the position of each partition. It is written after all earlier scores and
 * on the same connection, so a Redis restart that loses some of them is detected.
 *
 * <p>After a split, the heir goes on from its parent's position. Its sibling waits until the inherited scores have
 * arrived, so that they do not replace newer ones.
 */
public final class RedisSink implements EventSink {
    private static final Logger LOG = LoggerFactory.getLogger(RedisSink.class);

    /** The number of notices per pipeline. */
    private static final int BATCH_SIZE = 1_000;

    private final RedisClient client;
    private final RedisSettings settings;
    private final Supplier<List<Integer>> partitions;

    private final Map<Integer, Position> positions = new ConcurrentHashMap<>();

    /** Keys that hold something other than a sorted set. */
    private final Set<String> wrongTypeKeys = ConcurrentHashMap.newKeySet();

    private final EngineStatus status =
            new EngineStatus("Redis rejects scores; they are retried later", "Redis accepts scores again");

    /**
     * A partition's last known position in Redis.
     *
     * @param line the connection that reported it
     */
    private record Position(RedisMasters line, long sequence) {}

    /** Writes over the node's connection, for the group with these present partition numbers. */
    public RedisSink(RedisClient client, Supplier<List<Integer>> partitions) {
        this.partitions = partitions;
        this.client = client;
        this.settings = client.settings();
    }

    @Override
    public int number() {
        return 2;
    }

    /**
     * Reads the position from Redis, retrying until it responds; a missing position counts as 0.
     */
    @Override
    public void resume(Ancestry log, long noted, LongConsumer onKnown) {
        client.line()
                .compose(line -> position(line, log))
                .onSuccess(known -> {
                    if (known == UNKNOWN) {
                        client.later(() -> onKnown.accept(UNKNOWN));
                    } else {
                        onKnown.accept(known);
                    }
                })
                .onFailure(problem -> {
                    RedisLine.logRefusal(status, problem);
                    client.later(() -> resume(log, noted, onKnown));
                });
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

    /** Passes over the events that an heir sends; {@link #UNKNOWN} until it has. */
    private static Future<Long> behindHeir(RedisMasters line, Ancestry log, long known) {
        long inherited = log.publishedAfter();
        if (known >= inherited) {
            return Future.succeededFuture(known);
        }
        int heir = Lineage.in(Lineage.generation(log.partition()), log.partitionAt(inherited));
        return line.send(Keyed.of(Command.ZSCORE, line.complete(), heir))
                .compose(complete -> complete != null ? Future.succeededFuture(inherited) : stored(line, heir))
                .compose(sent -> sent < inherited
                        ? Future.succeededFuture(UNKNOWN)
                        : line.send(Keyed.of(Command.SET, line.position(log.partition()), inherited))
                                .map(inherited));
    }

    /** If Redis has an older position than before, no ranks are read until it has caught up. */
    private Future<Long> position(RedisMasters line, Ancestry log) {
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

    /**
     * Marks the partition complete on the connection that reported its position; a new connection
     * might reach an empty Redis.
     */
    @Override
    public void caughtUp(int partition) {
        RedisMasters line = positions.get(partition).line();
        line.send(Keyed.of(Command.ZADD, line.complete(), Lineage.generation(partition) + 1, partition));
    }

    @Override
    public void take(List<Told> notices, Consumer<Boolean> onDone) {
        Moment last = notices.get(notices.size() - 1).moment();
        client.line()
                .compose(line -> write(line, notices).compose(done -> advance(line, last)))
                .onComplete(result -> {
                    if (result.succeeded()) {
                        status.succeeded();
                    } else {
                        RedisLine.logRefusal(status, result.cause());
                    }
                    onDone.accept(result.succeeded());
                });
    }

    /** Writes {@code notices} in sequential batches. */
    private Future<Void> write(RedisMasters line, List<Told> notices) {
        if (notices.isEmpty()) {
            return Future.succeededFuture();
        }
        int size = (int) notices.stream()
                .limit(BATCH_SIZE)
                .takeWhile(told -> partitions.get().size() == 1 || !score(told).isPartial())
                .count();
        if (size == 0) {
            return Future.<Void>future(done -> dropOwnMembers(line, notices.get(0), "0", done))
                    .recover(problem -> isWrongType(problem) ? Future.succeededFuture() : Future.failedFuture(problem))
                    .compose(done -> write(line, notices.subList(1, notices.size())));
        }
        List<Told> batch = notices.subList(0, size);
        return line.send(batch.stream().map(this::command).toList())
                .map(replies -> Set.<String>of())
                .recover(problem -> isWrongType(problem) ? writeEach(line, batch) : Future.failedFuture(problem))
                .compose(refused -> trackRefusedKeys(line, batch, refused))
                .compose(done -> write(line, notices.subList(size, notices.size())));
    }

    /** Spares the members of other partitions, which may already have written those of a successor. */
    private void dropOwnMembers(RedisMasters line, Told drop, String cursor, Promise<Void> done) {
        line.send(Keyed.of(Command.ZSCAN, key(drop), cursor, "COUNT", BATCH_SIZE))
                .compose(page -> {
                    String next = page.get(0).toString();
                    Object[] own = IntStream.range(0, page.get(1).size() / 2)
                            .mapToObj(i -> page.get(1).get(2 * i).toString())
                            .filter(member -> isOwn(drop, member))
                            .toArray();
                    return own.length == 0
                            ? Future.succeededFuture(next)
                            : line.send(Keyed.of(Command.ZREM, key(drop), own)).map(next);
                })
                .onFailure(done::fail)
                .onSuccess(next -> {
                    if (next.equals("0")) {
                        done.complete();
                    } else {
                        dropOwnMembers(line, drop, next, done);
                    }
                });
    }

    private boolean isOwn(Told drop, String member) {
        List<Integer> all = partitions.get();
        int index =
                Route.of(drop.notice().tenant(), member).partition(all.size()).orElseThrow();
        return Lineage.descends(all.get(index), drop.moment().partition());
    }

    /**
     * Retries each notice of a failed batch separately; completes with the keys that hold something
     * other than a sorted set, and fails with any other error.
     */
    private Future<Set<String>> writeEach(RedisMasters line, List<Told> batch) {
        Set<String> refused = ConcurrentHashMap.newKeySet();
        List<Future<Response>> replies = batch.stream()
                .map(told -> line.send(command(told)).recover(problem -> {
                    if (!isWrongType(problem)) {
                        return Future.failedFuture(problem);
                    }
                    refused.add(key(told));
                    return Future.succeededFuture();
                }))
                .toList();
        return Future.join(replies).map(done -> refused);
    }

    /**
     * Warns once about each unwritable key. When such a key becomes writable, its older scores are
     * missing, so all scores are resent.
     */
    private Future<Void> trackRefusedKeys(RedisMasters line, List<Told> batch, Set<String> refused) {
        for (String key : refused) {
            if (wrongTypeKeys.add(key)) {
                LOG.warn(
                        "The Redis key {} is not a sorted set, so it gets no"
                                + " scores. Delete it to have all scores resent",
                        key);
            }
        }
        if (wrongTypeKeys.isEmpty()) {
            return Future.succeededFuture();
        }
        Set<String> written = new HashSet<>(batch.stream().map(this::key).toList());
        written.removeAll(refused);
        return wrongTypeKeys.removeAll(written)
                ? restart(line, sender(batch.get(0).moment()))
                : Future.succeededFuture();
    }

    /** Stores the new position; fails if the previous one shows that Redis has lost data. */
    private Future<Void> advance(RedisMasters line, Moment last) {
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
    private Future<Void> restart(RedisMasters line, int partition) {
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

    @Override
    public void stop() {
        client.stop();
    }

    private Keyed command(Told told) {
        Notice.Score score = score(told);
        if (score.isDrop()) {
            return Keyed.of(Command.UNLINK, key(told));
        }
        return score.value().isPresent()
                ? Keyed.of(Command.ZADD, key(told), score.value().get(), score.member())
                : Keyed.of(Command.ZREM, key(told), score.member());
    }

    /** The partition that has logged an event, or its heir. */
    private int sender(Moment moment) {
        return Lineage.in(Lineage.generation(partitions.get().get(0)), moment.partition());
    }

    private String key(Told told) {
        return settings.key(told.notice().tenant(), score(told).set());
    }

    /** The score is always present, because this sink receives only leaderboard notices. */
    private static Notice.Score score(Told told) {
        return told.notice().score().orElseThrow();
    }

    private static boolean isWrongType(Throwable problem) {
        return RedisLine.isRefusal(problem) && problem.toString().contains("WRONGTYPE");
    }
}
