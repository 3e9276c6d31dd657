package io.windlass.features.wallet.legacy;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Touched;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.OpenTransfer;
import io.windlass.features.wallet.saga.Sagas;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Reports the outcome of a credit back to the source's partition: arrival | source 16 | id 16 |
 * rejection u8, 0 for none | balance u64 | sequence u64 | time u64.
 *
 * @param arrival identifies the channel message
 * @param source the name hash of the source account
 * @param id of the transfer
 * @param rejection why the destination was not credited; empty if it was
 * @param balance the destination's new posted balance
 * @param sequence the sequence of the decision in the destination's partition
 * @param timeNanos the time of that decision
 */
@Message(value = 0x010B, format = 2)
public record EndTransfer(
        Arrival arrival,
        Id128 source,
        Id128 id,
        Optional<WalletRejection> rejection,
        long balance,
        long sequence,
        long timeNanos)
        implements WalletCommand, ChannelCommand<Wallets> {
    @Override
    public void write(Sink sink) {
        arrival.write(sink);
        sink.u128(source).u128(id).u8(WalletRejection.loggedCode(rejection));
        sink.u64(balance).u64(sequence).u64(timeNanos);
    }

    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        if (state.begun(source, id) == 0) {
            return ChannelCommand.early("the transfer that ends");
        }
        OpenTransfer open = Sagas.of(state).open(source, id);
        Transfer transfer = Transfer.read(new Source(Sagas.of(state).bytes(open)));
        AccountView account = state.debited();
        state.view(source, account);
        long amount = transfer.amount();
        long posted = rejection.isEmpty() ? account.posted() - amount : account.posted();
        Touched from = Touched.of(state, account, posted, account.held() - amount);
        return Outcome.logged(
                new TransferEnded(this, transfer, open.partition(), open.sequence(), open.timeNanos(), from));
    }

    @Override
    public long touch(Wallets state) {
        return state.touchName(source);
    }

    @Override
    public long touchBehind(Wallets state) {
        return state.touchAccount(source);
    }

    static EndTransfer read(Source source) {
        return new EndTransfer(
                Arrival.read(source),
                source.u128(),
                source.u128(),
                WalletRejection.ofLoggedOrNone(source.u8()),
                source.u64(),
                source.u64(),
                source.u64());
    }
}
