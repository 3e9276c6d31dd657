package io.windlass.features.wallet.legacy;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Touched;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Credits the destination of a cross-partition transfer: arrival | transfer.
 *
 * @param arrival identifies the channel message
 * @param transfer the transfer, whose amount is already reserved at the source
 */
@Message(value = 0x010A, format = 2)
public record CreditTransfer(Arrival arrival, Transfer transfer) implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public void write(Sink sink) {
        arrival.write(sink);
        transfer.write(sink);
    }

    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        AccountView destination = state.credited();
        if (!state.view(transfer.to().name(), destination)) {
            return refuse(WalletRejection.DESTINATION_NOT_FOUND);
        }
        long amount = transfer.amount();
        Optional<WalletRejection> no = Transfer.refusalToTake(destination, amount, transfer.currency());
        if (no.isPresent()) {
            return refuse(no.get());
        }
        long posted = destination.posted() + amount;
        Touched to = Touched.of(state, destination, posted, destination.held());
        return Outcome.logged(new CreditDecided(this, Optional.empty(), Optional.of(to)));
    }

    private Outcome<Wallets> refuse(WalletRejection why) {
        return Outcome.logged(new CreditDecided(this, Optional.of(why), Optional.empty()));
    }

    @Override
    public long touch(Wallets state) {
        return state.touchName(transfer.to().name());
    }

    @Override
    public long touchBehind(Wallets state) {
        return state.touchAccount(transfer.to().name());
    }

    static CreditTransfer read(Source source) {
        return new CreditTransfer(Arrival.read(source), Transfer.read(source));
    }
}
