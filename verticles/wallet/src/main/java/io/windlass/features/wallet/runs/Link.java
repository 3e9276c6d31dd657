package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.rule.Moment;

/**
 * The place of an event among the steps between two partitions: here u16 | other u16 | previous
 * u64.
 *
 * @param here the number of the event's partition
 * @param other the number of the other partition
 * @param previous see {@link RunEvent#previous}
 */
public record Link(int here, int other, long previous) {
    static final int BYTES = 12;

    static Link next(Wallets state, int other, Moment moment) {
        return new Link(moment.partition(), other, state.crossings().runs().sent(other));
    }

    void write(Sink sink) {
        sink.u16(here).u16(other).u64(previous);
    }

    static Link read(Source source) {
        return new Link(source.u16(), source.u16(), source.u64());
    }
}
