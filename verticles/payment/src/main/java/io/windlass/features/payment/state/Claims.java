package io.windlass.features.payment.state;

import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;

/**
 * Money that the provider has taken from a payment without our request, in minor units.
 *
 * @param refunded by refunds that were made at the provider
 * @param disputed by open disputes
 * @param lost by lost disputes, and by the failure of the charge
 * @param corrected by corrections; negative if the provider has more than the payment's amount
 */
public record Claims(long refunded, long disputed, long lost, long corrected) {
    public static final Claims NONE = new Claims(0, 0, 0, 0);
    public static final int KINDS = 4;

    /** The kinds of claim, in the order of {@link #kinds}. */
    public enum Kind implements StoredCode {
        /** Refunds at the provider. */
        @Code(1)
        REFUNDED,
        /** Open disputes. */
        @Code(2)
        DISPUTED,
        /** Lost disputes. */
        @Code(3)
        CHARGED_BACK,
        /** Corrections that have lowered the payment. */
        @Code(4)
        CORRECTION;

        public int index() {
            return code() - 1;
        }
    }

    /** Claims as clients see them. */
    public record Shown(
            @Property(value = "The amount in open disputes.", example = "0.00")
            String disputed,

            @Property(value = "The amount of lost disputes and failed charges.", example = "0.00")
            String chargedBack,

            @Property(value = "The amount that reconciliations have added; may be negative.", example = "0.00")
            String correction) {}

    public static Claims of(long[] kinds) {
        return new Claims(kinds[0], kinds[1], kinds[2], kinds[3]);
    }

    public long[] kinds() {
        return new long[] {refunded, disputed, lost, corrected};
    }

    public long total() {
        return refunded + disputed + lost + corrected;
    }

    public Claims plus(Claims more) {
        return new Claims(
                refunded + more.refunded, disputed + more.disputed, lost + more.lost, corrected + more.corrected);
    }

    public Claims minus(Claims less) {
        return new Claims(
                refunded - less.refunded, disputed - less.disputed, lost - less.lost, corrected - less.corrected);
    }

    public Shown shown(Denomination money) {
        return new Shown(money.format(disputed), money.format(lost), money.format(-corrected));
    }
}
