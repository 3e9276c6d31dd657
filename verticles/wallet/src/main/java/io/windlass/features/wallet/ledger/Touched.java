package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.standing.Skips;

/**
 * The state of an account after a step of a transfer between partitions.
 *
 * <pre>
 *   levels u8 | handle u64 | posted u64 | held u64 | previous u64 | [skip links]
 * </pre>
 *
 * @param handle of the account
 * @param posted balance after the event
 * @param held the held amount after the event
 * @param previous sequence of the account's event before this one
 * @param levels the number of skip links stored in the event
 * @param skips the links
 */
public record Touched(long handle, long posted, long held, long previous, int levels, Skips skips) {
    public static Touched of(Wallets state, AccountView before, long posted, long held) {
        int levels = Skips.levels(before.version() + 1);
        return new Touched(
                before.handle(), posted, held, before.lastSequence(), levels, state.skipsOf(before.handle(), levels));
    }

    /** Completes a transfer that was read from a compact event, which leaves the id of this account empty. */
    public Transfer complete(Transfer transfer, Wallets state) {
        return new Transfer(
                transfer.id(),
                transfer.tenant(),
                complete(transfer.from(), state),
                complete(transfer.to(), state),
                transfer.amount(),
                transfer.currency(),
                transfer.note());
    }

    private AccountId complete(AccountId account, Wallets state) {
        return account.text().isEmpty() ? new AccountId(state.idOf(handle), state.nameOf(handle)) : account;
    }

    public void write(Sink sink) {
        sink.u8(levels).u64(handle).u64(posted).u64(held).u64(previous);
        skips.write(sink, levels);
    }

    public static Touched read(Source source) {
        int levels = source.u8();
        long handle = source.u64();
        long posted = source.u64();
        long held = source.u64();
        long previous = source.u64();
        return new Touched(handle, posted, held, previous, levels, Skips.read(source, levels));
    }
}
