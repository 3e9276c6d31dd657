package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/** Another feature has ordered an account; the next event opens it if it is new. */
@Message(value = 0x01F1, format = Crossings.FORMAT)
public record AccountOrdered(OrderAccount cause) implements WalletEvent, RecordEvent<Wallets> {
    @Override
    public void evolve(Wallets state, Moment moment) {
        state.channels().receive(cause.arrival());
    }
}
