package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.kernel.table.RowCursor;

/**
 * The values of an account that a transfer reads, taken from the words of its row; see {@link
 * AccountRow} for the words and {@link Balances} for the ranges.
 *
 * @param row of the account
 */
public record AccountView(RowCursor row) {
    /** Creates a view that is not positioned on a row yet. */
    public static AccountView unset() {
        return new AccountView(new RowCursor(AccountRow.ROWS));
    }

    public long handle() {
        return row.word(AccountRow.HANDLE);
    }

    public Id128 name() {
        return new Id128(row.word(AccountRow.NAME), row.word(AccountRow.NAME + 1));
    }

    public int tenant() {
        return AccountRow.tenant(row.word(AccountRow.PACKED));
    }

    public int currency() {
        return AccountRow.currency(row.word(AccountRow.PACKED));
    }

    public boolean isCustomer() {
        return AccountRow.isCustomer(row.word(AccountRow.PACKED));
    }

    public AccountKind kind() {
        return AccountKind.CODES.get(AccountRow.kindCode(row.word(AccountRow.PACKED)));
    }

    public AccountState state() {
        return AccountState.CODES.get(AccountRow.stateCode(row.word(AccountRow.PACKED)));
    }

    /** Whether it is closed, or frozen in this direction. */
    boolean stops(Direction direction) {
        return AccountRow.stateCode(row.word(AccountRow.PACKED)) != AccountState.OPEN.code()
                && (state().isClosed() || state().stops(direction));
    }

    public long posted() {
        return row.word(AccountRow.POSTED);
    }

    public long available() {
        return Balances.available(posted(), held(), overdraftLimit());
    }

    public boolean underflowsBy(long amount) {
        return Balances.underflows(posted(), held(), amount);
    }

    public boolean overflowsBy(long amount) {
        return Balances.overflows(posted(), overdraftLimit(), incoming(), amount);
    }

    public long lastSequence() {
        return row.word(AccountRow.LAST_SEQUENCE);
    }

    public long version() {
        return row.word(AccountRow.VERSION);
    }

    long overdraftLimit() {
        return row.word(AccountRow.OVERDRAFT_LIMIT);
    }

    public long held() {
        return row.word(AccountRow.HELD);
    }

    public long incoming() {
        return row.word(AccountRow.INCOMING);
    }
}
