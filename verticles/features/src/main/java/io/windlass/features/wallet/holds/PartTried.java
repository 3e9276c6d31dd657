package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * A partition has reserved what its part of a {@link HoldGroup} needs, or has refused.
 *
 * @param failure the reason for the refusal; empty on success
 */
@Message(value = 0x01AD, format = Crossings.FORMAT)
public record PartTried(TryPart cause, Optional<FailedLeg> failure, LegsReserved reserved)
        implements WalletEvent, RecordEvent<Wallets>, PostingEvent {
    @Override
    public void evolve(Wallets state, Moment moment) {
        GroupPart part = cause.part();
        state.channels().receive(cause.arrival());
        if (failure.isEmpty()) {
            reserved.evolve(state, part.at(moment), moment);
        }
        OpenGroup.Kind kind = failure.isEmpty() ? OpenGroup.Kind.TRIED : OpenGroup.Kind.REFUSED;
        OpenGroup.Step step = OpenGroup.Step.of(kind, moment);
        List<Owed> owed = reserved.owed();
        state.channels()
                .send(
                        moment,
                        cause.arrival().from(),
                        back -> new HearPart(back, part.group(), part.id(), step, failure, owed, 0));
    }

    /** Returns an empty acknowledgement to the sending partition. */
    @Override
    public Answer answer(Wallets state, Moment moment) {
        return Answer.done();
    }

    @Override
    public List<Posting> postings() {
        return reserved.postings();
    }
}
