package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Wallets;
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
        implements TryEvent, PostingEvent {
    @Override
    public void evolve(Wallets state, Moment moment) {
        OpenGroup.Step step = take(state, moment);
        post(state, moment);
        if (failure.isEmpty()) {
            Share.reverse(state, cause.shares(), false);
            TccGroups.of(state).keep(new Branch(cause.id(), cause.shares(), false));
        } else {
            TccGroups.of(state).forgetCancelled(cause.id());
        }

        state.channels()
                .send(moment, cause.arrival().from(), back -> new HearBranch(back, cause.id(), step, failure, 0));
    }

    @Override
    public Share debit(int leg) {
        return cause.shares().stream()
                .filter(share -> share.leg() == leg)
                .findFirst()
                .orElseThrow();
    }
}
