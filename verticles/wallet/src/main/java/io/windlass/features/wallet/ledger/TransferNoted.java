package io.windlass.features.wallet.ledger;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Money has moved, and the transfer has a note.
 *
 * @param cause the command
 * @param from the source account after the event
 * @param to the destination account after the event
 */
@Message(value = WalletEvent.TRANSFER_NOTED, format = Crossings.FORMAT)
public record TransferNoted(NotedTransfer cause, Posting from, Posting to)
        implements TransferEvent, PostingEvent, RecordEvent<Wallets> {
    @Override
    public void evolve(Wallets state, Moment moment) {
        postings().forEach(posting -> state.post(posting, moment.sequence()));
        state.checkpoints().keepDate(cause.transfer().note(), moment);
        state.reversals().move(cause.transfer(), moment);
        cause.transfer().countSucceeded(state, moment);
        state.decide(cause.transfer().decided(moment));
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return Settled.of(cause.transfer(), from.posted(), to.posted(), state, moment);
    }

    @Override
    public Transfer transfer(Wallets state) {
        return cause.transfer();
    }

    @Override
    public boolean hasMoved() {
        return true;
    }

    @Override
    public Document document(Wallets state, Moment moment) {
        return WalletDocuments.succeeded(cause.transfer(), state, moment);
    }

    @Override
    public Phases phases(Moment moment) {
        return Phases.local(moment, Optional.empty());
    }

    @Override
    public void countBusinessEvents(Wallets state, Moment moment, Consumer<String> counter) {
        counter.accept(EventNames.TRANSFER_SUCCEEDED);
    }

    @Override
    public List<Posting> postings() {
        return List.of(from, to);
    }
}
