package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.AccountRow;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** Reads accounts for another feature of their partition. */
public final class Arrival {
    private Arrival() {}

    /** The reason why an account takes no money of a currency. */
    public static Optional<WalletRejection> refusal(TableSource source, Id128 name, int currency) {
        AccountView view = AccountView.unset();
        return source.foreignRows(Wallets.NAMES)
                .map(rows -> rows.word(Key.of(name), NamedRow.HANDLE, Wallets.NOBODY))
                .flatMap(handle ->
                        source.foreignRows(AccountRow.ROWS).orElseThrow().seek(handle, view.row())
                                ? Transfer.refusalToTake(view, 0, currency)
                                : Optional.of(WalletRejection.DESTINATION_NOT_FOUND));
    }

    /** The posted balance of an account; 0 if the partition lacks it. */
    public static long posted(TableSource source, Id128 name) {
        AccountView view = AccountView.unset();
        return source.foreignRows(Wallets.NAMES)
                .map(rows -> rows.word(Key.of(name), NamedRow.HANDLE, Wallets.NOBODY))
                .filter(handle ->
                        source.foreignRows(AccountRow.ROWS).orElseThrow().seek(handle, view.row()))
                .map(handle -> view.posted())
                .orElse(0L);
    }
}
