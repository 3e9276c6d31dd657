package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.AccountRow;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** Reads the accounts of a partition for another feature of it. */
public record Receivers(TableSource source) {
    /** The balances of an account in minor units, and the states that its owner heeds. */
    public record Funds(long posted, long available, boolean isFrozen, boolean isSystem, boolean isExternal) {
        public static final Funds NONE = new Funds(0, 0, false, false, false);

        public Funds withoutHolds() {
            return new Funds(posted, posted, isFrozen, isSystem, isExternal);
        }

        public Funds plus(long units) {
            return new Funds(posted + units, available + units, isFrozen, isSystem, isExternal);
        }
    }

    /** The reason why an account takes no money of a currency now. */
    public Optional<Rejection> refusal(int tenant, String accountId, int currency) {
        return view(name(tenant, accountId))
                .map(view -> Transfer.refusalToTake(view, 0, currency))
                .orElseGet(() -> source.foreignRows(Wallets.NAMES).map(any -> WalletRejection.DESTINATION_NOT_FOUND))
                .map(Rejection.class::cast);
    }

    public Optional<Funds> find(int tenant, String accountId) {
        return find(name(tenant, accountId));
    }

    /** An account by its {@link #name}. Its available money has no overdraft. */
    public Optional<Funds> find(Id128 name) {
        return view(name)
                .map(view -> new Funds(
                        view.posted(),
                        view.posted() - view.held(),
                        view.state().stops(Direction.DEBIT),
                        view.kind() == AccountKind.SYSTEM,
                        view.kind() == AccountKind.EXTERNAL));
    }

    /** Whether {@link Postings} can move {@code amount} to or from an account, which they open if it is missing. */
    public boolean isBookable(int tenant, String accountId, int currency, long amount) {
        return view(name(tenant, accountId))
                .map(view -> takes(view, currency, amount))
                .orElseGet(() -> source.foreignRows(Currency.ROWS)
                        .filter(rows -> rows.contains(Key.of(currency)))
                        .isPresent());
    }

    static boolean takes(AccountView account, int currency, long amount) {
        return account.currency() == currency && !account.overflowsBy(amount) && !account.underflowsBy(amount);
    }

    /** Whether another system keeps books of an account. */
    public boolean isOwned(int tenant, String accountId) {
        return owned(tenant, accountId).isPresent();
    }

    /** The time at which its owner has last {@link Postings#renew renewed} an account, or 0. */
    public long sinceNanos(int tenant, String accountId) {
        return owned(tenant, accountId)
                .map(OwnedAccounts.OwnedAccount::sinceNanos)
                .orElse(0L);
    }

    private Optional<OwnedAccounts.OwnedAccount> owned(int tenant, String accountId) {
        return view(name(tenant, accountId)).flatMap(view -> new OwnedAccounts(source).find(view.handle()));
    }

    public static Id128 name(int tenant, String accountId) {
        return Wallets.name(tenant, accountId);
    }

    private Optional<AccountView> view(Id128 name) {
        AccountView view = AccountView.unset();
        return source.foreignRows(Wallets.NAMES)
                .map(rows -> rows.word(Key.of(name), NamedRow.HANDLE, Wallets.NOBODY))
                .filter(handle ->
                        source.foreignRows(AccountRow.ROWS).orElseThrow().seek(handle, view.row()))
                .map(handle -> view);
    }
}
