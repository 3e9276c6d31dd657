package io.windlass.features.wallet.legacy;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Touched;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * The destination of a cross-partition transfer was credited, or refused the credit: command |
 * rejection u8, 0 for none | account unless it was refused.
 *
 * @param cause the command
 * @param rejection why it was refused; empty if it was not
 * @param to the account after the event; empty if it was refused
 */
@Message(value = 0x018C, format = Crossings.FORMAT)
public record CreditDecided(CreditTransfer cause, Optional<WalletRejection> rejection, Optional<Touched> to)
        implements WalletEvent, RecordEvent<Wallets> {
    @Override
    public void write(Sink sink) {
        cause.write(sink);
        sink.u8(WalletRejection.loggedCode(rejection));
        to.ifPresent(account -> account.write(sink));
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        Transfer transfer = cause.transfer();
        Arrival arrival = cause.arrival();
        state.channels().receive(arrival);
        to.ifPresent(account -> {
            state.touch(account, moment.sequence());
            state.reversals().take(transfer, moment);
            int owing = ChannelAddress.partition(arrival.from());
            state.crossings().book(owing, transfer, -transfer.amount(), moment);
            state.checkpoints().keepDate(transfer.note(), moment);
        });
        state.channels()
                .send(
                        moment,
                        arrival.from(),
                        back -> new EndTransfer(
                                back,
                                transfer.from().name(),
                                transfer.id().value(),
                                rejection,
                                to.map(Touched::posted).orElse(0L),
                                moment.sequence(),
                                moment.timeNanos()));
    }

    /** The transfer with both account ids. */
    public Transfer transfer(Wallets state) {
        return to.map(account -> account.complete(cause.transfer(), state)).orElse(cause.transfer());
    }

    static CreditDecided read(Source source) {
        CreditTransfer cause = CreditTransfer.read(source);
        Optional<WalletRejection> rejection = WalletRejection.ofLoggedOrNone(source.u8());
        return new CreditDecided(
                cause, rejection, rejection.isEmpty() ? Optional.of(Touched.read(source)) : Optional.empty());
    }
}
