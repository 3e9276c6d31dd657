package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.standing.Skips;

/**
 * An account after an event that moves or reserves money, with links to its older events.
 *
 * <pre>
 *   levels u8 | handle u64 | posted u64 | held u64 | incoming u64 | previous u64 | [skip links]
 * </pre>
 *
 * @param handle of the account
 * @param posted balance after the event
 * @param held the amount reserved for debits after the event
 * @param incoming the amount reserved for credits after the event
 * @param previous sequence of the account's event before this one
 * @param levels the number of skip links stored in the event
 * @param skips the links
 */
public record Posting(long handle, long posted, long held, long incoming, long previous, int levels, Skips skips) {
    /**
     * Adds the deltas {@code posted}, {@code held} and {@code incoming} to the balances in {@code
     * before}.
     */
    public static Posting of(Wallets state, AccountView before, long posted, long held, long incoming) {
        int levels = Skips.levels(before.version() + 1);
        return new Posting(
                before.handle(),
                before.posted() + posted,
                before.held() + held,
                before.incoming() + incoming,
                before.lastSequence(),
                levels,
                state.skipsOf(before.handle(), levels));
    }

    public void write(Sink sink) {
        sink.u8(levels).u64(handle).u64(posted).u64(held).u64(incoming).u64(previous);
        skips.write(sink, levels);
    }

    /** Writes the posting that gives an account the balance {@code posted}, without making it. */
    static void write(Wallets state, AccountView before, long posted, Sink sink) {
        int levels = Skips.levels(before.version() + 1);
        sink.u8(levels).u64(before.handle()).u64(posted).u64(before.held()).u64(before.incoming());
        sink.u64(before.lastSequence());
        if (levels > 0) {
            state.skipsOf(before.handle(), levels).write(sink, levels);
        }
    }

    public static Posting read(Source source) {
        int levels = source.u8();
        long handle = source.u64();
        long posted = source.u64();
        long held = source.u64();
        long incoming = source.u64();
        long previous = source.u64();
        return new Posting(handle, posted, held, incoming, previous, levels, Skips.read(source, levels));
    }
}
