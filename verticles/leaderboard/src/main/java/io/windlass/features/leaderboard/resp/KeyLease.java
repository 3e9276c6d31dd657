package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Sink;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand.LockKeys;
import io.windlass.features.leaderboard.keyrules.KeyCommand.MarkKeys;
import io.windlass.features.leaderboard.keyrules.KeyCommand.UnlockKeys;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The locks of a plan in several partitions. Each stores the transaction, and the newest step that has written there.
 * When one expires, its leader takes all of them over and goes on from the newest step.
 *
 * <p>A missing lock means that nothing was written yet, or that the transaction has ended. Used by one plan.
 */
final class KeyLease {
    /** The version of a watch that stands for a lock. Its key has the round and the step. */
    static final String LOCK = "lock";

    private static final int STORED_BYTES_MAX = 65_000;

    private final int tenant;
    private long id;
    private int round;
    private int step;

    /** With the id 0 it holds no locks. */
    KeyLease(int tenant, long id, int round) {
        this.tenant = tenant;
        this.id = id;
        this.round = round;
    }

    boolean isHeld() {
        return id != 0;
    }

    void beginStep(int number) {
        step = number;
    }

    /** The watch that lets a batch pass the lock. */
    Stream<WatchedKey> watch() {
        return isHeld() ? Stream.of(new WatchedKey(round + " " + step, id, LOCK)) : Stream.of();
    }

    static Optional<MarkKeys> markOf(RespBatch batch) {
        return batch.watches().stream()
                .filter(one -> one.version().equals(LOCK))
                .findFirst()
                .map(watch -> {
                    String[] words = watch.key().split(" ", -1);
                    return new MarkKeys(
                            batch.tenant(), watch.sequence(), Integer.parseInt(words[0]), Integer.parseInt(words[1]));
                });
    }

    /** Locks partitions in their order, so that no two plans wait for each other. */
    Step<Leaderboards, Answer> lock(List<Integer> homes, RespBatch work) {
        Sink bytes = new Sink(64);
        new RunBatch(work).write(bytes);
        Optional<RespBatch> stored = bytes.length() <= STORED_BYTES_MAX ? Optional.of(work) : Optional.empty();
        step = 1;
        return CommandParts.inTurn(
                homes.iterator(),
                home -> Plan.submit(Route.at(home), new LockKeys(tenant, id, stored))
                        .map(answer -> {
                            id = AnswerNumbers.of(answer, LockKeys.ID);
                            return answer;
                        }));
    }

    /** Shuts out the plans of earlier rounds, and ends with the newest step that has written. */
    Step<Leaderboards, Integer> takeOver(List<Integer> homes) {
        round++;
        return Plan.each(
                        homes,
                        home -> Plan.submit(Route.at(home), new MarkKeys(tenant, id, round, 0))
                                .map(answer -> (int) AnswerNumbers.of(answer, MarkKeys.STEP)))
                .map(Collections::max);
    }

    /** Ends with {@code end}. A lock that it cannot reach expires. */
    Step<Leaderboards, Answer> unlock(List<Integer> homes, Answer end) {
        return Plan.each(
                        homes,
                        home -> Plan.submit(Route.at(home), new UnlockKeys(tenant, id, round))
                                .recover(why -> Plan.done(Plan.OK)))
                .map(all -> end);
    }

    /** Ends with {@code end}; the next line of a pipeline takes its own locks. */
    Step<Leaderboards, Answer> forget(Answer end) {
        id = 0;
        round = 0;
        return Plan.done(end);
    }

    /** Whether a later round may get past the cause of an answer. */
    static boolean isInterruption(Answer answer) {
        if (answer instanceof Unavailable down) {
            return switch (down.reason()) {
                case STORAGE_FULL, INTERNAL_ERROR, FAILED -> false;
                default -> true;
            };
        }
        return answer.equals(MarkKeys.INTERRUPTED);
    }
}
