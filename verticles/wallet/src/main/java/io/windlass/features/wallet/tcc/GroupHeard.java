package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * The coordinator received a participant's reply, and the group is still open.
 *
 * @param cause the message
 * @param isDecision whether this was the last successful try, which commits the group
 * @param shares the money of the coordinator's own accounts that has moved
 * @param postings these accounts after the event
 */
@Message(value = 0x01A3, format = Crossings.FORMAT)
public record GroupHeard(HearBranch cause, boolean isDecision, List<Share> shares, List<Posting> postings)
        implements WalletEvent, PostingEvent, RecordEvent<Wallets> {
    @Override
    public void evolve(Wallets state, Moment moment) {
        state.channels().receive(cause.arrival());
        OpenGroup group = TccGroups.of(state).group(cause.id()).orElseThrow().heard(cause);
        if (!isDecision) {
            TccGroups.of(state).keep(group);
            return;
        }
        post(state, moment);
        Share.keepDate(state, shares, moment);
        // The first share is that of the first payer.
        long balance = postings.get(0).posted();
        OpenGroup decided = group.confirmed(balance, moment);
        TccGroups.of(state).keep(decided);
        GroupTransfer wanted = group.group();
        int tenant = wanted.first().tenant();
        for (Share share : shares) {
            if (share.other() != Leg.HERE) {
                share.book(state, share.other(), tenant, moment);
            }
        }
        wanted.others().forEach(other -> BranchEnded.order(state, moment, decided, other, true));
    }
}
