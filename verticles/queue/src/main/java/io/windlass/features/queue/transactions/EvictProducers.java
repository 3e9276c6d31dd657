package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Producer;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.features.queue.state.Transactions;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Removes rows of idle producers before their time, because memory is short. Rows that have changed meanwhile stay.
 * Sent by the node, possibly more than once.
 */
@Message(value = 0x0874, format = 4)
public record EvictProducers(List<Transaction> ids, List<Enlistment> enlistments, List<Producer> producers)
        implements FreeingCommand {
    /** Longer than a restore looks for the causes of an event in other logs. */
    private static final long FINISHED_NANOS = 10_000_000_000L;

    /** Longer than producers repeat a batch by default. One of a finished transaction is refused anyway. */
    private static final long SILENT_NANOS = 300_000_000_000L;

    private static final int ROWS_MAX = 1_000;

    /** The commands for the rows that have been idle longest. */
    public static List<Command<Topics>> due(Topics rows, Deadlines deadlines, IntPredicate isShort) {
        Transactions all = rows.transactions;
        Deadlines idle = deadlines.delayedBy(FINISHED_NANOS);
        List<Command<Topics>> due = new ArrayList<>();
        List<Producer> producers =
                rows.producersByUse.due(idle, ROWS_MAX, row -> isSpare(rows, row, deadlines, isShort));
        // Enlistments go last, since they tell which producers are transactional.
        List<Enlistment> enlistments = all.enlistmentsByEnd.due(
                idle.aheadBy(Enlistment.IDLE_NANOS),
                ROWS_MAX - producers.size(),
                row -> isShort.test(row.id().tenant()));
        if (!producers.isEmpty() || !enlistments.isEmpty()) {
            due.add(new EvictProducers(List.of(), enlistments, producers));
        }
        all.idsByDueTime
                .due(
                        idle.aheadBy(Transaction.IDLE_NANOS),
                        ROWS_MAX,
                        row -> isShort.test(row.id().tenant()) && isSpare(row, deadlines))
                .forEach(row -> due.add(new EvictProducers(List.of(row), List.of(), List.of())));
        return due;
    }

    /**
     * An eviction fails the producer's next transaction. So an id stays longer if its producer has run several
     * transactions, or has come back after an error such as an eviction.
     */
    private static boolean isSpare(Transaction row, Deadlines deadlines) {
        boolean isReused = row.serial() > 1 || !row.earlier().equals(Transaction.Session.NONE);
        return row.isFinished()
                && (!isReused || deadlines.isDue(row.dueAtNanos() - Transaction.IDLE_NANOS + SILENT_NANOS));
    }

    private static boolean isSpare(Topics rows, Producer row, Deadlines deadlines, IntPredicate isShort) {
        return rows.numbered(row.id().topic())
                .map(topic -> topic.id().tenant())
                .filter(isShort::test)
                .map(tenant -> rows.transactions
                        .enlistments
                        .find(new Enlistment.Id(tenant, row.id().producer()))
                        .map(found -> !found.isOpen())
                        .orElseGet(() -> deadlines.isDue(row.usedAtNanos() + SILENT_NANOS)))
                .orElse(false);
    }

    @Override
    public long touch(Topics state) {
        state.messageIds.evicted.need(producers);
        return 0;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        boolean areUnchanged = ids.stream()
                        .allMatch(row -> state.transactions.ids.find(row.id()).equals(Optional.of(row)))
                && enlistments.stream()
                        .allMatch(row ->
                                state.transactions.enlistments.find(row.id()).equals(Optional.of(row)))
                && producers.stream()
                        .allMatch(row -> state.producers.find(row.id()).equals(Optional.of(row)));
        if (!areUnchanged) {
            return UNCHANGED;
        }
        // Only producers of finished transactions go this early. The margin allows for a clock that was set back.
        if (producers.stream().allMatch(row -> row.usedAtNanos() + SILENT_NANOS / 2 > moment.timeNanos())) {
            return Outcome.logged(new ProducersEvicted(this));
        }
        return Outcome.preferring(
                new ProducersArchived(this, state.messageIds.evicted.repeated(producers, moment)),
                new ProducersEvicted(this));
    }

    /** Idle producers have left memory, and their latest batches are kept, except the {@code repeated} ones. */
    @Message(value = 0x08F5, format = 5)
    public record ProducersArchived(EvictProducers cause, List<Integer> repeated) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.messageIds.evicted.add(cause.producers, Set.copyOf(repeated), moment);
            new ProducersEvicted(cause).evolve(state, moment);
        }
    }

    /** Idle producers were forgotten. */
    @Message(value = 0x08F4, format = 4)
    public record ProducersEvicted(EvictProducers cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            cause.ids.forEach(row -> state.transactions.ids.remove(row.id()));
            cause.enlistments.forEach(row -> state.transactions.enlistments.remove(row.id()));
            cause.producers.forEach(row -> state.producers.remove(row.id()));
        }
    }
}
