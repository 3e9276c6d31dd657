package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TryEvent;
import io.windlass.kernel.record.Message;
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
        implements TryEvent, PostingEvent {
    @Override
    public void evolve(Wallets state, Moment moment) {
        GroupPart part = cause.part();
        OpenGroup.Step step = take(state, moment);
        if (failure.isEmpty()) {
            reserved.evolve(state, part.at(moment), moment);
        }

        List<Owed> owed = reserved.owed();
        state.channels()
                .send(
                        moment,
                        cause.arrival().from(),
                        back -> new HearPart(back, part.group(), part.id(), step, failure, owed, 0));
    }

    @Override
    public List<Posting> postings() {
        return reserved.postings();
    }

    @Override
    public Share debit(int leg) {
        GroupPart part = cause.part();
        HoldLeg paid = part.legs().stream()
                .filter(one -> one.index() == leg)
                .findFirst()
                .orElseThrow();
        return Share.given(
                leg, paid.transfer(part.groupId(), part.tenant()), paid.to().partition());
    }
}
