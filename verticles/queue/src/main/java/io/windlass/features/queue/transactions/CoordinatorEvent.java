package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** The events of the log that coordinates a transactional id. Each has the row that results. */
public sealed interface CoordinatorEvent extends QueueEvent {
    Transaction after();

    @Override
    default void evolve(Topics state, Moment moment) {
        state.transactions.ids.put(after());
    }

    @Override
    default Answer answer(Topics state, Moment moment) {
        return answer(after());
    }

    /** The answer from which a plan takes its next step. */
    static Answer answer(Transaction row) {
        return Answer.done(out -> {
            out.number("producer", row.session().producer());
            out.number("epoch", row.session().epoch());
            out.number("serial", row.serial());
            out.number("unmarked", row.isEnding() ? row.logs().size() : 0);
        });
    }

    /** A producer has got the id, and fenced the one before it. */
    @Message(value = 0x08C1, format = 3)
    record TransactionsInitialized(CoordinatorCommand.InitTransactions cause, Transaction after)
            implements CoordinatorEvent {}

    /** A transaction has begun, or has come to further logs. */
    @Message(value = 0x08C2, format = 3)
    record TransactionExtended(CoordinatorCommand.ExtendTransaction cause, Transaction after)
            implements CoordinatorEvent {}

    /** A producer has committed or aborted its transaction. */
    @Message(value = 0x08C3, format = 3)
    record TransactionEnded(CoordinatorCommand.EndTransaction cause, Transaction after) implements CoordinatorEvent {}

    /** A transaction was aborted for its age, or an unused id was forgotten. */
    @Message(value = 0x08C4, format = 3)
    record TransactionExpired(CoordinatorCommand.ExpireTransaction cause, Transaction after)
            implements CoordinatorEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            if (after.session().equals(Transaction.Session.NONE)) {
                state.transactions.ids.remove(after.id());
            } else {
                state.transactions.ids.put(after);
            }
        }
    }

    /** Other logs have the markers of a transaction. */
    @Message(value = 0x08C5, format = 3)
    record MarkersConfirmed(CoordinatorCommand.ConfirmMarkers cause, Transaction after) implements CoordinatorEvent {}
}
