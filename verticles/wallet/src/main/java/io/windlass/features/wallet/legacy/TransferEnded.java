package io.windlass.features.wallet.legacy;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Settled;
import io.windlass.features.wallet.ledger.Touched;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.SagaPhases;
import io.windlass.features.wallet.saga.Sagas;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.function.Consumer;

/**
 * A cross-partition transfer was settled or released at its source: command | transfer | partition
 * u32 | begun u64 | time u64 | account.
 *
 * @param cause the command, which carries the destination's outcome
 * @param transfer the original request; readers take {@link #transfer(Wallets)}, which has both account ids
 * @param partition the partition of the destination account
 * @param begun the sequence of {@link TransferReserved}
 * @param begunNanos its time
 * @param from the source account after the event
 */
@Message(value = 0x018D, format = Crossings.FORMAT)
public record TransferEnded(
        EndTransfer cause, Transfer transfer, int partition, long begun, long begunNanos, Touched from)
        implements TransferEvent, EndingEvent<Wallets>, RecordEvent<Wallets> {

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.channels().receive(cause.arrival());
        Sagas.of(state).end(cause.source(), cause.id(), cause.rejection(), moment);
        state.touch(from, moment.sequence());
        if (cause.rejection().isEmpty()) {
            transfer.countSucceeded(state, moment);
            state.crossings().book(partition, transfer, transfer.amount(), moment);
            state.checkpoints().keepDate(transfer.note(), moment);
        } else {
            state.reversals().keep(transfer, moment);
        }
        state.decide(new DecidedId(cause.source(), cause.id(), moment.sequence(), transfer.bodyHash()));
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        if (cause.rejection().isPresent()) {
            return Refusal.of(transfer(state), cause.rejection().get(), 0, state, moment);
        }
        return Settled.of(transfer(state), from.posted(), cause.balance(), state, moment);
    }

    @Override
    public Key outcomeKey() {
        return Key.of(cause.source(), cause.id());
    }

    @Override
    public Transfer transfer(Wallets state) {
        return from.complete(transfer, state);
    }

    @Override
    public boolean hasMoved() {
        return cause.rejection().isEmpty();
    }

    @Override
    public Document document(Wallets state, Moment moment) {
        return cause.rejection()
                .map(why -> WalletDocuments.refused(transfer(state), why, state, moment))
                .orElseGet(() -> WalletDocuments.succeeded(transfer(state), state, moment));
    }

    @Override
    public Phases phases(Moment moment) {
        return SagaPhases.ended(
                new Moment(moment.partition(), begun, begunNanos),
                new Moment(partition, cause.sequence(), cause.timeNanos()),
                cause.rejection(),
                moment);
    }

    @Override
    public void countBusinessEvents(Wallets state, Moment moment, Consumer<String> counter) {
        counter.accept(hasMoved() ? EventNames.TRANSFER_SUCCEEDED : EventNames.TRANSFER_REJECTED);
    }
}
