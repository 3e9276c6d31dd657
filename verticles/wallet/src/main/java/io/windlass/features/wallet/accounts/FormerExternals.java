package io.windlass.features.wallet.accounts;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.TableSource;

/** The customers that were external accounts once. Reports of the past count them as they were. */
public final class FormerExternals {
    public static final RecordTable<Long, FormerExternal> ROWS =
            RecordTable.of("former-externals", Long.class, FormerExternal.class);

    private final Records<Long, FormerExternal> rows;

    /** An account, and the sequence of the event that has made it a customer. */
    public record FormerExternal(long handle, long sequence) {}

    public FormerExternals(TableSource source) {
        this.rows = ROWS.in(source);
    }

    public static FormerExternals of(Wallets state) {
        return state.part(FormerExternals.class);
    }

    void add(long handle, long sequence) {
        rows.put(new FormerExternal(handle, sequence));
    }

    /** Whether a present customer was still external after the event {@code sequence}. */
    public boolean wasExternal(long handle, long sequence) {
        return rows.count() > 0
                && rows.find(handle).filter(row -> row.sequence > sequence).isPresent();
    }
}
