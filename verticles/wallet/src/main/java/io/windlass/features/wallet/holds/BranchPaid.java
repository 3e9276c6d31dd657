package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.TransitChecksums;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * The receiver's partition applied a capture or release of a cross-partition hold.
 *
 * @param cause the message
 * @param rest the amount still incoming
 * @param to the account after the event
 */
@Message(value = 0x01A7, format = Crossings.FORMAT)
public record BranchPaid(PayBranch cause, Share rest, Posting to)
        implements WalletEvent, PostingEvent, RecordEvent<Wallets> {
    @Override
    public void evolve(Wallets state, Moment moment) {
        int coordinator = ChannelAddress.partition(cause.arrival().from());
        state.channels().receive(cause.arrival());
        state.post(to, moment.sequence());
        Share.keepDate(state, cause.shares(), moment);
        long weight = TransitChecksums.weight(cause.id().account(), rest.account());
        state.crossings().book(coordinator, cause.tenant(), rest.currency(), -cause.paid(), weight, moment);
        TccGroups.of(state).expect(cause.id(), rest);
    }

    @Override
    public List<Posting> postings() {
        return List.of(to);
    }
}
