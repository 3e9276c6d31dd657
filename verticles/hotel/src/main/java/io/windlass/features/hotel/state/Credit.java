package io.windlass.features.hotel.state;

import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;

/**
 * A line of a stay that lowers its price.
 *
 * @param amount minor units
 * @param isLate whether it came after the cancellation; an earlier one counts towards the amount that this forgives
 */
public record Credit(String id, Kind kind, long amount, String reason, boolean isLate, boolean isVoid) {
    /** The most credits of a stay. Further refunds join the newest one. */
    public static final int COUNT_MAX = 50;

    /** The causes of a credit. */
    public enum Kind implements StoredCode {
        /** The hotel has given it. */
        @Code(1)
        GOODWILL,
        /** The guest has got money back that the stay did not order. */
        @Code(2)
        REFUND
    }

    /** A credit as clients read it. */
    public record Shown(
            @Property(value = "Its id.", example = "pool") String creditId,
            @Property("The cause.") Kind kind,

            @Property(value = "The amount.", example = "40.00", type = AmountType.class)
            String amount,

            @Property(value = "The reason.", example = "the pool is closed", max = 200)
            String reason,

            @Property("Whether it no longer counts.") boolean voided) {}

    /** The minor units that count. */
    public long value() {
        return isVoid ? 0 : amount;
    }

    public Credit with(long otherAmount, String otherReason, boolean voided) {
        return new Credit(id, kind, otherAmount, otherReason, isLate, voided);
    }

    public Shown shown(Denomination money) {
        return new Shown(id, kind, money.format(amount), reason, isVoid);
    }
}
