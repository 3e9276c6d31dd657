package io.windlass.features.payment.settlement;

import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.StoredCode;

/**
 * A charge or a refund in our book or in the provider's.
 *
 * @param reference the payment or the refund
 * @param timeNanos the time at the provider
 * @param entryId the balance transaction that has confirmed it and its day; empty for none
 */
public record SettlementItem(
        Id id,
        int tenant,
        Kind kind,
        String reference,
        long amount,
        Denomination money,
        long timeNanos,
        @Since(4) String entryId) {
    /** Our book. */
    public static final RecordTable<Id, SettlementItem> OURS =
            RecordTable.of("payment-book", Id.class, SettlementItem.class);

    /** The sandbox's book, the source of its settlement files. */
    public static final RecordTable<Id, SettlementItem> SANDBOX =
            RecordTable.of("sandbox-book", Id.class, SettlementItem.class);

    /** Names an entry by its kind and reference. */
    public record Id(int tenant, String name) {
        public static Id of(int tenant, Kind kind, String reference) {
            return new Id(tenant, kind.word() + " " + reference);
        }
    }

    /** The kinds of entry. */
    public enum Kind implements StoredCode {
        /** A buyer has paid. */
        @Code(1)
        CHARGE,
        /** A buyer was refunded. */
        @Code(2)
        REFUND
    }

    public static SettlementItem of(
            int tenant, Kind kind, String reference, Denomination money, long amount, long time) {
        return new SettlementItem(Id.of(tenant, kind, reference), tenant, kind, reference, amount, money, time, "");
    }

    /** The amount, negative for a refund. */
    public long signed() {
        return kind == Kind.REFUND ? -amount : amount;
    }

    public String words() {
        return money.format(signed()) + " " + money.code();
    }

    /**
     * Stores the entry, with the amount of an earlier one under its name. Called by events only.
     */
    public void addTo(Records<Id, SettlementItem> book) {
        long before = book.find(id).map(SettlementItem::amount).orElse(0L);
        book.put(new SettlementItem(id, tenant, kind, reference, before + amount, money, timeNanos, entryId));
    }

    /** A copy on the day of its balance transaction. */
    public SettlementItem confirmed(String entry, long nanos) {
        return new SettlementItem(
                id,
                tenant,
                kind,
                reference,
                amount,
                money,
                UtcDay.at(nanos).equals(UtcDay.at(timeNanos)) ? timeNanos : nanos,
                entry);
    }
}
