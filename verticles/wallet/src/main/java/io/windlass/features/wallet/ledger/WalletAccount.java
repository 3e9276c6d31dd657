package io.windlass.features.wallet.ledger;

import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Skips;

/**
 * An account, put together from its two rows.
 *
 * @param profile the immutable fields
 * @param standing the state and balances
 * @param lastSequence the sequence of its latest event
 * @param skips the skip links into its history
 */
public record WalletAccount(AccountProfile profile, Balances standing, long lastSequence, Skips skips) {

    static WalletAccount of(AccountRow row, AccountDetail detail) {
        AccountProfile profile = new AccountProfile(
                row.handle(),
                row.name(),
                row.tenant(),
                row.currency(),
                row.kind(),
                detail.openedAtNanos(),
                detail.idReference(),
                detail.metadataReference(),
                detail.bodyHash());
        return new WalletAccount(profile, row.standing(), row.lastSequence(), detail.skips());
    }

    AccountRow row() {
        return new AccountRow(
                profile.handle(),
                profile.name(),
                profile.tenant(),
                profile.currency(),
                profile.kind(),
                standing,
                lastSequence);
    }

    AccountDetail detail() {
        return new AccountDetail(
                profile.handle(),
                profile.openedAtNanos(),
                profile.idReference(),
                profile.metadataReference(),
                profile.bodyHash(),
                skips);
    }

    /** The account after an event at {@code sequence}. */
    WalletAccount after(Balances next, long sequence) {
        return new WalletAccount(profile, next, sequence, skips.after(next.version(), sequence));
    }
}
