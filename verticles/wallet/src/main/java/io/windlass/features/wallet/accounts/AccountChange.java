package io.windlass.features.wallet.accounts;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Skips;

/**
 * The change that an event other than a transfer makes to one account.
 *
 * <pre>
 *    0 detail u8 | state u8 | reserved u16 | tenant u32
 *    8 handle       16 previous sequence  24 overdraft limit  32 posted
 *   40 held         48 incoming           56 version
 *   64 skip links: one u64 for each level of the version; then the tail of the event
 * </pre>
 *
 * @param tenant the owning tenant
 * @param handle of the account
 * @param previous sequence of the account's event before this one
 * @param after the account after the event
 * @param skips the skip links stored in the event
 */
public record AccountChange(int tenant, long handle, long previous, Balances after, Skips skips) {

    static AccountChange of(WalletAccount before, Balances after) {
        return new AccountChange(
                before.profile().tenant(),
                before.profile().handle(),
                before.lastSequence(),
                after,
                before.skips().named(Skips.levels(after.version())));
    }

    /** Writes all but the first byte, which is the event's own. */
    void write(Sink sink) {
        sink.u8(after.state().code()).u16(0).u32(tenant);
        sink.u64(handle).u64(previous).u64(after.overdraftLimit()).u64(after.posted());
        sink.u64(after.held()).u64(after.incoming()).u64(after.version());
        skips.write(sink, Skips.levels(after.version()));
    }

    /** Reads all but the first byte, which is the event's own. */
    static AccountChange read(Source source) {
        AccountState state = AccountState.CODES.get(source.u8());
        source.u16();
        int tenant = source.u32();
        long handle = source.u64();
        long previous = source.u64();
        Balances after = new Balances(state, source.u64(), source.u64(), source.u64(), source.u64(), source.u64());
        Skips skips = Skips.read(source, Skips.levels(after.version()));
        return new AccountChange(tenant, handle, previous, after, skips);
    }

    AccountCommand.Target target(Wallets state) {
        return new AccountCommand.Target(tenant, AccountCommand.ANY_VERSION, state.idOf(handle));
    }
}
