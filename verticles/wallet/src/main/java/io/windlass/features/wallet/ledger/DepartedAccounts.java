package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowCursor;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.table.WordRows;
import java.util.BitSet;

/**
 * The accounts that a split has given to other partitions. Each keeps its name, and the fields that the old events of
 * this log need to be read.
 *
 * <pre>
 *   0 handle    1 the word {@link AccountRow#PACKED}    2 id reference    3 opened at    4 metadata reference
 * </pre>
 */
final class DepartedAccounts {
    static final RowType<long[]> ROWS = new WordRows("departed-accounts", 1, 5, 0);

    private static final int PACKED = 1;
    private static final int ID_REFERENCE = 2;
    private static final int OPENED_AT = 3;
    private static final int METADATA_REFERENCE = 4;

    private final Rows<long[]> rows;
    private final Rows<AccountRow> accounts;
    private final Rows<AccountDetail> details;
    private final Rows<NamedRow> names;
    private final RowCursor detail = new RowCursor(AccountDetail.ROWS);
    private BitSet noted = new BitSet();

    DepartedAccounts(TableSource source) {
        this.rows = source.rows(ROWS);
        this.accounts = source.rows(AccountRow.ROWS);
        this.details = source.rows(AccountDetail.ROWS);
        this.names = source.rows(Wallets.NAMES);
    }

    /** Whether an account that was opened in this log is one of them. Its own row is the likelier one to be cached. */
    boolean has(long handle) {
        return rows.count() > 0 && !accounts.contains(Key.of(handle));
    }

    /** Makes room for half of the accounts. */
    void reserve() {
        rows.reserve((int) (rows.count() + accounts.count() / 2));
    }

    /** Notes an account, whose rows the next {@link #dropRows} removes. */
    void add(AccountView account) {
        long handle = account.handle();
        details.seek(handle, detail);
        rows.add(new long[] {
            handle,
            account.row().word(AccountRow.PACKED),
            detail.word(AccountDetail.ID_REFERENCE),
            detail.word(AccountDetail.OPENED_AT),
            detail.word(AccountDetail.METADATA_REFERENCE)
        });
        noted.set((int) handle);
    }

    void dropRows() {
        accounts.retain(handle -> !noted.get((int) handle));
        details.retain(handle -> !noted.get((int) handle));
        noted = new BitSet();
    }

    /** The word of any account, departed or not. */
    long packed(long handle) {
        return has(handle) ? rows.word(handle, PACKED) : accounts.word(handle, AccountRow.PACKED);
    }

    /** The id reference of any account, departed or not. */
    long idReference(long handle) {
        return has(handle) ? rows.word(handle, ID_REFERENCE) : details.word(handle, AccountDetail.ID_REFERENCE);
    }

    /** The name of any account. The names are in the order of the accounts' numbers. */
    Id128 name(long handle) {
        if (has(handle)) {
            int row = (int) handle - 1;
            return new Id128(names.wordAt(row, 0), names.wordAt(row, 1));
        }
        return new Id128(accounts.word(handle, AccountRow.NAME), accounts.word(handle, AccountRow.NAME + 1));
    }

    /** The profile of a departed account, without the hash of its opening. */
    AccountProfile profile(long handle) {
        long packed = packed(handle);
        AccountKind kind = AccountKind.CODES.get(AccountRow.kindCode(packed));
        return new AccountProfile(
                handle,
                name(handle),
                AccountRow.tenant(packed),
                AccountRow.currency(packed),
                kind,
                rows.word(handle, OPENED_AT),
                idReference(handle),
                rows.word(handle, METADATA_REFERENCE),
                0);
    }
}
