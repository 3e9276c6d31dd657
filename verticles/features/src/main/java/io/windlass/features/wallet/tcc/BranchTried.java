package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * Money was reserved for a group that another partition coordinates, or could not be.
 *
 * @param cause the message
 * @param failure the reason for the refusal; empty on success
 * @param postings the accounts after the event
 */
@Message(value = 0x01A5, format = Crossings.FORMAT)
public record BranchTried(TryBranch cause, Optional<FailedLeg> failure, List<Posting> postings)
        implements WalletEvent, PostingEvent {
    @Override
    public void evolve(Wallets state, Moment moment) {
        state.channels().receive(cause.arrival());
        post(state, moment);
        if (failure.isEmpty()) {
            Share.reverse(state, cause.shares(), false);
            TccGroups.of(state).keep(new Branch(cause.id(), cause.shares(), false));
        } else {
            TccGroups.of(state).forgetCancelled(cause.id());
        }
        OpenGroup.Kind kind = failure.isEmpty() ? OpenGroup.Kind.TRIED : OpenGroup.Kind.REFUSED;
        OpenGroup.Step step = OpenGroup.Step.of(kind, moment);
        state.channels()
                .send(moment, cause.arrival().from(), back -> new HearBranch(back, cause.id(), step, failure, 0));
    }

    /** Returns an empty acknowledgement to the sending partition. */
    @Override
    public Answer answer(Wallets state, Moment moment) {
        return Answer.done();
    }

    @Override
    public TryBranch cause(Wallets state) {
        return cause;
    }
}
