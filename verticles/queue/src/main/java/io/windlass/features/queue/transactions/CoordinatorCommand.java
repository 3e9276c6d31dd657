package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.features.queue.state.Transaction.Phase;
import io.windlass.features.queue.state.Transaction.Session;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands of the log that coordinates a transactional id. */
public sealed interface CoordinatorCommand extends QueueCommand {
    /** The coordinator among the logs of a transaction. */
    int HERE = 0;

    /** The last epoch that a producer gets. Kafka's have 16 bits, and one more has to fence it. */
    int EPOCH_MAX = Short.MAX_VALUE - 1;

    /**
     * Gives the id to a producer, and aborts the transaction of the one before it. If that takes a
     * new producer id and the command has none, the answer has none either.
     *
     * @param asker the session of a producer that goes on after an error, else none
     * @param producer an unused producer id, or -1
     */
    @Message(value = 0x0841, format = 3)
    record InitTransactions(Transaction.Id id, int timeoutMillis, Session asker, long producer)
            implements CoordinatorCommand, AddsRows {
        @Override
        public boolean isFreeing(Topics state, boolean hasReserve) {
            return state.transactions.ids.contains(id);
        }

        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            Optional<Transaction> found = state.transactions.ids.find(id);
            Transaction row = found.orElseGet(() -> Transaction.unused(id));
            // A restore has forgotten epochs that producers may still have, so it uses up all of them.
            boolean isCurrent = state.isCurrent(row.session().producer());
            if (found.isPresent() && !asker.equals(Session.NONE) && !asker.equals(row.session())) {
                if (!asker.equals(row.earlier())) {
                    return Outcome.refused(QueueRejection.PRODUCER_FENCED);
                }
                if (isCurrent && row.session().epoch() <= EPOCH_MAX) {
                    return Outcome.answered(CoordinatorEvent.answer(row));
                }
            }
            Session next =
                    isCurrent ? row.session().next() : new Session(row.session().producer(), EPOCH_MAX + 1);
            if (row.phase() == Phase.ONGOING) {
                return end(
                        state,
                        row.with(next, asker, timeoutMillis),
                        Phase.ABORTED,
                        moment,
                        after -> new CoordinatorEvent.TransactionsInitialized(this, after));
            }
            if (row.isEnding()) {
                return Outcome.refused(QueueRejection.TRANSACTION_ENDING);
            }
            if (found.isEmpty() || next.epoch() > EPOCH_MAX) {
                if (producer < 0) {
                    return UNCHANGED;
                }
                next = new Session(producer, 0);
            }
            return Outcome.logged(new CoordinatorEvent.TransactionsInitialized(
                    this, row.with(next, asker, timeoutMillis).ended(Phase.EMPTY, List.of(), moment.timeNanos())));
        }
    }

    /** Begins a transaction unless one is ongoing, and adds logs to it. */
    @Message(value = 0x0842, format = 3)
    record ExtendTransaction(Transaction.Id id, Session session, List<Integer> logs) implements CoordinatorCommand {
        /** It adds no row for a known producer, which may only want to commit offsets. */
        @Override
        public boolean isFreeing(Topics state, boolean hasReserve) {
            return hasReserve;
        }

        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            return as(state, id, session, row -> {
                if (row.isEnding()) {
                    return Outcome.refused(QueueRejection.TRANSACTION_ENDING);
                }
                Transaction after = row.extended(logs, moment.timeNanos());
                if (after.equals(row)) {
                    return Outcome.answered(CoordinatorEvent.answer(row));
                }
                QueueEvent event = new CoordinatorEvent.TransactionExtended(this, after);
                return logs.contains(HERE)
                        ? behind(
                                ParticipantCommand.EnlistProducer.of(id, session, after.serial())
                                        .decide(state, moment),
                                event)
                        : Outcome.logged(event);
            });
        }
    }

    /** Commits or aborts a transaction. This is the decision: the markers follow in any case. */
    @Message(value = 0x0843, format = 3)
    record EndTransaction(Transaction.Id id, Session session, boolean isCommit)
            implements CoordinatorCommand, FreeingCommand {
        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            Phase outcome = isCommit ? Phase.COMMITTED : Phase.ABORTED;
            return as(state, id, session, row -> {
                if (row.phase() == Phase.ONGOING) {
                    return end(
                            state, row, outcome, moment, after -> new CoordinatorEvent.TransactionEnded(this, after));
                }
                return row.phase() == outcome
                        ? Outcome.answered(CoordinatorEvent.answer(row))
                        : Outcome.refused(QueueRejection.TRANSACTION_NOT_OPEN);
            });
        }
    }

    /**
     * Aborts a transaction that has timed out and fences its producer, or forgets an unused id.
     * Sent by the node, possibly more than once.
     */
    @Message(value = 0x0844, format = 3)
    record ExpireTransaction(Transaction.Id id) implements CoordinatorCommand, FreeingCommand {
        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            Function<Transaction, QueueEvent> event = after -> new CoordinatorEvent.TransactionExpired(this, after);
            return state.transactions
                    .ids
                    .find(id)
                    .filter(row -> !row.isEnding() && row.dueAtNanos() <= moment.timeNanos())
                    .map(row -> row.phase() == Phase.ONGOING
                            ? end(
                                    state,
                                    row.with(row.session().next(), Session.NONE, row.timeoutMillis()),
                                    Phase.ABORTED,
                                    moment,
                                    event)
                            : Outcome.<Topics>logged(event.apply(Transaction.unused(id))))
                    .orElse(UNCHANGED);
        }
    }

    /**
     * Tells the coordinator the logs that have their markers. Sent by the node, possibly more than
     * once.
     */
    @Message(value = 0x0845, format = 3)
    record ConfirmMarkers(Transaction.Id id, Session session, long serial, List<Integer> logs)
            implements CoordinatorCommand, FreeingCommand {
        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            return state.transactions
                    .ids
                    .find(id)
                    .filter(row -> row.isEnding()
                            && row.session().equals(session)
                            && row.serial() == serial
                            && logs.stream().anyMatch(row.logs()::contains))
                    .map(row -> Outcome.<Topics>logged(new CoordinatorEvent.MarkersConfirmed(
                            this, row.ended(row.phase(), logs, moment.timeNanos()))))
                    .orElse(UNCHANGED);
        }
    }

    /** Decides by {@code rule} if the session has the id. */
    private static Outcome<Topics> as(
            Topics state, Transaction.Id id, Session session, Function<Transaction, Outcome<Topics>> rule) {
        Optional<Transaction> row =
                state.transactions.ids.find(id).filter(one -> one.session().producer() == session.producer());
        if (row.isEmpty()) {
            return Outcome.refused(QueueRejection.PRODUCER_UNKNOWN);
        }
        return row.get().session().equals(session)
                        && session.epoch() <= EPOCH_MAX
                        && state.isCurrent(session.producer())
                ? rule.apply(row.get())
                : Outcome.refused(QueueRejection.PRODUCER_FENCED);
    }

    private static Outcome<Topics> end(
            Topics state, Transaction row, Phase outcome, Moment moment, Function<Transaction, QueueEvent> event) {
        Transaction after = row.ended(outcome, List.of(HERE), moment.timeNanos());
        return row.logs().contains(HERE)
                ? behind(ParticipantCommand.WriteMarkers.of(after).decide(state, moment), event.apply(after))
                : Outcome.logged(event.apply(after));
    }

    /** Logs {@code event} after those of {@code first}, if that has any. */
    private static Outcome<Topics> behind(Outcome<Topics> first, QueueEvent event) {
        return first instanceof Outcome.Logged<Topics> logged
                ? new Outcome.Logged<>(List.of(logged.events().get(0), event))
                : Outcome.logged(event);
    }
}
