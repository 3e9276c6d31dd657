package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.stream.Stream;

/** Books a transfer within one partition as {@link Postings} do. Its orderer gets no answer. */
@Message(value = 0x0173, format = TransferOwner.FORMAT)
public record OrderPosting(Arrival arrival, Transfer transfer) implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        Postings postings = new Postings(state);
        boolean isBookable = Stream.of(transfer.from(), transfer.to())
                .allMatch(account -> state.view(account.name(), state.debited())
                        && Receivers.takes(state.debited(), transfer.currency(), transfer.amount()));
        PostingOrdered ordered = new PostingOrdered(this);
        // The usual decision logs the refusal, which an account of another currency causes.
        Outcome<Wallets> outcome = isBookable
                ? Outcome.logged(postings.booked(transfer))
                : state.lookUp(transfer.from().name(), transfer.id().value()) == 0
                        ? new NotedTransfer(transfer).decideNew(state)
                        : Outcome.answered(Answer.done());
        return outcome instanceof Outcome.Logged<Wallets> logged ? logged.behind(ordered) : Outcome.logged(ordered);
    }

    /** Another feature has ordered a posting; the next event books it. */
    @Message(value = 0x01F3, format = TransferOwner.FORMAT)
    public record PostingOrdered(OrderPosting cause) implements RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.channels().receive(cause.arrival());
        }
    }
}
