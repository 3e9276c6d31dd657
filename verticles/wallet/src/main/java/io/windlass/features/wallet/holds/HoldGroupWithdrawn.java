package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;

/** A {@link HoldGroup} was cancelled because another request was in its way, and its id is free again. */
@Message(value = 0x01BD, format = 5)
public record HoldGroupWithdrawn(HearPart cause, OpenHoldGroup open)
        implements WalletEvent, RecordEvent<Wallets>, EndingEvent<Wallets> {
    @Override
    public void evolve(Wallets state, Moment moment) {
        state.channels().receive(cause.arrival());
        Holds.of(state).end(open);
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return Unavailable.IN_FLIGHT;
    }

    @Override
    public Key outcomeKey() {
        return open.group().outcomeKey();
    }
}
