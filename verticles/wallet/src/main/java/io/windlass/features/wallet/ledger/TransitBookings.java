package io.windlass.features.wallet.ledger;

import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;

/** Adds to {@link Transit} rows. The steps of a run book on one row, so it keeps the last key. */
final class TransitBookings {
    private final Rows<Transit> rows;
    private final Checkpoints checkpoints;
    private Key key = Key.of(0);

    TransitBookings(TableSource source, Checkpoints checkpoints) {
        this.rows = source.rows(Transit.ROWS);
        this.checkpoints = checkpoints;
    }

    void add(int partition, int tenant, int currency, long amount, long sequence) {
        if (key.first() != partition || key.second() != Transit.subject(tenant, currency)) {
            key = Transit.empty(partition, tenant, currency).key();
        }
        long high = rows.word(key, Transit.HIGH, 0);
        long low = rows.word(key, Transit.LOW, 0);
        checkpoints.keepTransit(key, high, low, sequence);
        rows.put(new Transit(partition, tenant, currency, high, low).plus(amount));
    }
}
