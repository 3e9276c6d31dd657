package io.windlass.features.payment.provider;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;

/**
 * The books of a tenant in format 3. Only an event of that format writes this row. Without it, the
 * released events change exactly the rows that their releases changed.
 *
 * @param main the provider whose money has the plain account names
 * @param cursor the progress of moving all other money out of those accounts
 * @param hasOldSessions whether the tenant has payments at Stripe from format 2
 */
public record TenantBooks(int tenant, Psp main, Cursor cursor, boolean hasOldSessions) {
    public static final RecordTable<Integer, TenantBooks> ROWS =
            RecordTable.of("payment-tenants", Integer.class, TenantBooks.class);

    /** The rows that are examined, in this order. */
    public enum Stage implements StoredCode {
        /** Payments, by time. */
        @Code(1)
        PAYMENTS,
        /** Payouts, by sequence; then the sums of provider entries. */
        @Code(2)
        PAYOUTS,
        /** All money is in its accounts. */
        @Code(3)
        DONE
    }

    /** A place among the rows; {@code next} is the first time or sequence still to examine. */
    public record Cursor(Stage stage, long next) {
        public static final Cursor FIRST = new Cursor(Stage.PAYMENTS, 0);
        public static final Cursor LAST = new Cursor(Stage.DONE, 0);
    }

    public boolean isSorted() {
        return cursor.stage == Stage.DONE;
    }
}
