package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/**
 * The coordinator of a {@link HoldGroup} has received a reply, and the group is still open. The
 * last reply to a try is the commit point.
 */
@Message(value = 0x01AF, format = Crossings.FORMAT)
public record PartHeard(HearPart cause) implements WalletEvent, RecordEvent<Wallets> {
    @Override
    public void evolve(Wallets state, Moment moment) {
        state.channels().receive(cause.arrival());
        Holds.of(state).holdGroup(cause.group()).orElseThrow().heard(cause).goOn(state, moment);
    }
}
