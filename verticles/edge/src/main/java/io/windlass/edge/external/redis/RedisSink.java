package io.windlass.edge.external.redis;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Response;
import io.windlass.base.wire.Decimals;
import io.windlass.edge.external.EngineStatus;
import io.windlass.edge.external.redis.RedisMasters.Keyed;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.partition.EventSink;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes scores to Redis sorted sets. Notices carry absolute scores, so writes are idempotent.
 * <p>{@link RedisProgress} knows how far Redis has got.
 */
public final class RedisSink implements EventSink {
    private static final Logger LOG = LoggerFactory.getLogger(RedisSink.class);

    /** The number of notices per pipeline. */
    private static final int BATCH_SIZE = 1_000;

    private final RedisClient client;
    private final RedisSettings settings;
    private final Supplier<List<Integer>> partitions;

    private final RedisProgress progress;

    /** Keys that hold something other than a sorted set. */
    private final Set<String> wrongTypeKeys = ConcurrentHashMap.newKeySet();

    private final EngineStatus status =
            new EngineStatus("Redis rejects scores; they are retried later", "Redis accepts scores again");

    /** Writes over the node's connection, for the group with these present partition numbers. */
    public RedisSink(RedisClient client, Supplier<List<Integer>> partitions) {
        this.partitions = partitions;
        this.progress = new RedisProgress(partitions);
        this.client = client;
        this.settings = client.settings();
    }

    @Override
    public int number() {
        return 2;
    }

    @Override
    public boolean copiesRows() {
        return true;
    }

    /**
     * Reads the position from Redis, retrying until it responds; a missing position counts as 0.
     */
    @Override
    public void resume(Ancestry log, long noted, LongConsumer onKnown) {
        client.line()
                .compose(line -> progress.position(line, log))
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

    /**
     * Marks the partition complete on the connection that reported its position; a new connection
     * might reach an empty Redis.
     */
    @Override
    public void caughtUp(int partition) {
        progress.complete(partition);
    }

    @Override
    public void take(List<Told> notices, Consumer<Boolean> onDone) {
        Moment last = notices.get(notices.size() - 1).moment();
        client.line()
                .compose(line -> write(line, notices).compose(done -> progress.advance(line, last)))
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
                .takeWhile(told ->
                        partitions.get().size() == 1 || score(told).routing().isEmpty())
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
                            .filter(member -> progress.isOwn(
                                    drop, score(drop).routing().orElseThrow().routedId(member)))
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
                ? progress.restart(line, progress.sender(batch.get(0).moment()))
                : Future.succeededFuture();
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
                ? Keyed.of(
                        Command.ZADD,
                        key(told),
                        Decimals.shortest(score.value().get(), score.decimals()),
                        score.member())
                : Keyed.of(Command.ZREM, key(told), score.member());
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
