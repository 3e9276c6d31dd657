package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * Opens an account for another feature, unless it exists.
 *
 * @param arrival identifies the channel message
 * @param opening the request
 */
@Message(value = 0x0171, format = 2)
public record OrderAccount(Arrival arrival, OpenAccount opening) implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        if (!state.hasCurrency(opening.currency())) {
            return ChannelCommand.early("the currency");
        }
        List<Event<Wallets>> events = new ArrayList<>(List.of(new AccountOrdered(this)));
        if (opening.decide(state, moment) instanceof Outcome.Logged<Wallets> logged) {
            events.addAll(logged.events());
        }
        return new Outcome.Logged<>(List.copyOf(events));
    }
}
