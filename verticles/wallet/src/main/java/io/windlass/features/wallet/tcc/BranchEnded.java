package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * A participant confirmed or cancelled its reservation, as the coordinator decided.
 *
 * @param cause the message
 * @param shares the reserved amounts
 * @param postings the accounts after the event
 */
@Message(value = 0x01A6, format = Crossings.FORMAT)
public record BranchEnded(EndBranch cause, List<Share> shares, List<Posting> postings)
        implements WalletEvent, PostingEvent, RecordEvent<Wallets> {
    /** Sends {@code partition} the decision to confirm or cancel its branch. */
    static void order(Wallets state, Moment moment, OpenGroup group, int partition, boolean isConfirmed) {
        int tenant = group.group().first().tenant();
        state.channels()
                .send(
                        moment,
                        ChannelAddress.of(partition, Crossings.SYSTEM),
                        to -> new EndBranch(to, group.id(), tenant, isConfirmed));
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        int coordinator = ChannelAddress.partition(cause.arrival().from());
        state.channels().receive(cause.arrival());
        post(state, moment);
        if (shares.isEmpty()) {
            TccGroups.of(state).keep(new Branch(cause.id(), shares, true));
            return;
        }
        TccGroups.of(state).forget(cause.id());
        if (!cause.isConfirmed()) {
            Share.reverse(state, shares, true);
            return;
        }
        Share.keepDate(state, shares, moment);
        for (Share share : shares) {
            int other = share.other() == Leg.HERE ? coordinator : share.other();
            share.book(state, other, cause.tenant(), moment);
        }
        OpenGroup.Step step = OpenGroup.Step.of(OpenGroup.Kind.CONFIRMED, moment);
        long balance = postings.get(postings.size() - 1).posted();
        state.channels()
                .send(
                        moment,
                        cause.arrival().from(),
                        back -> new HearBranch(back, cause.id(), step, Optional.empty(), balance));
    }
}
