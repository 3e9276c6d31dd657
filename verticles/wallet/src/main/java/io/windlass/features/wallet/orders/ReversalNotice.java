package io.windlass.features.wallet.orders;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Tells the owner of a transfer that a client has reversed it. The owner's command {@link #COMMAND} is a record of an
 * {@code Arrival} and this.
 *
 * @param key the id that routes to the owner
 * @param payment the id of the payment that has gone back; empty for a forced reversal that the books cannot follow
 * @param id the reversal that has brought the money back, also if this one undoes it
 * @param amount minor units; negative if a reversal of the payment is undone
 */
public record ReversalNotice(
        int tenant,
        String key,
        String payment,
        String id,
        String fromAccount,
        String toAccount,
        Denomination money,
        long amount) {
    /** The lower byte of the number of the owner's command. */
    public static final int COMMAND = 0x70;

    public void write(Sink sink) {
        sink.u32(tenant).text(key).text(payment).text(id).text(fromAccount).text(toAccount);
        sink.u16(money.currency()).text(money.code()).u8(money.scale()).u64(amount);
    }

    public static ReversalNotice read(Source source) {
        return new ReversalNotice(
                source.u32(),
                source.text(),
                source.text(),
                source.text(),
                source.text(),
                source.text(),
                new Denomination(source.u16(), source.text(), source.u8()),
                source.u64());
    }

    void send(Channels channels, Moment moment, int partition, int system) {
        channels.send(
                moment,
                ChannelAddress.of(partition, system),
                arrival -> new Noticing(system << Byte.SIZE | COMMAND, arrival, this));
    }

    /** Encodes the owner's command; the wallet knows only its layout. */
    private record Noticing(int type, Arrival arrival, ReversalNotice notice) implements Command<Wallets> {
        @Override
        public void write(Sink sink) {
            arrival.write(sink);
            notice.write(sink);
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            throw new Invariant("the owner decides on a notice");
        }
    }
}
