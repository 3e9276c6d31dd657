package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Fees;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;

/**
 * The part of a payment that goes to one seller.
 *
 * @param refunded the part of the amount that refunds and {@link Claims} have taken
 * @param isDelivered whether its money is payable; false while it is a {@link DelayedOrder}
 * @param fee the fee taken at delivery, less its refunded part
 * @param rate the seller's fee rate at the sale, in hundredths of a percent
 */
public record Order(
        String orderId, String sellerId, long amount, long refunded, boolean isDelivered, long fee, int rate) {

    /** Names an order. */
    public record Id(
            @Tenant int tenant,

            @Property(value = "The order.", example = "o-1", code = "invalid-id")
            String orderId) {}

    /** The payment that an order belongs to. */
    public record Place(Id id, String paymentId) {
        public Payment.Id payment() {
            return new Payment.Id(id.tenant(), paymentId);
        }

        static final RecordTable<Id, Place> ROWS = RecordTable.of("payment-orders", Id.class, Place.class);
    }

    /** An order as a request has it. */
    public record Wanted(
            @Property(value = "The order.", example = "o-1", code = "invalid-id")
            String orderId,

            @Property(value = "The seller.", example = "s1", code = "invalid-id")
            String sellerId,

            @Property(value = "The amount.", example = "30.00", type = AmountType.class)
            String amount,

            @Property(value = "The currency of the seller.", example = "USD")
            String currency) {
        /** The row of this order, whose amount has been checked. */
        public Order in(Denomination money, int rate) {
            long units = money.units("amount", amount).orElseThrow();
            return new Order(orderId, sellerId, units, 0, false, 0, rate);
        }
    }

    /** An order as clients see it. */
    public record Shown(
            @Property(value = "The order.", example = "o-1") String orderId,
            @Property(value = "The seller.", example = "s1") String sellerId,

            @Property(value = "The amount.", example = "30.00")
            String amount,

            @Property(value = "OPEN, PAID, DELIVERED, REFUNDED, DISPUTED or CHARGED_BACK.", example = "PAID")
            String status,

            @Property(value = "The refunded amount.", example = "0.00")
            String refunded,

            @Property(value = "The sum of its failed refunds.", example = "0.00")
            String refundsFailed,

            Claims.Shown claims,

            @Property(
                    value = "The goods in words.",
                    example = "A book",
                    min = 1,
                    max = PaymentDetails.DESCRIPTION_MAX,
                    omitted = true)
            Optional<String> description,

            @Since(4) @Property(value = "The amount that the buyer is owed.", example = "10.00")
            String owed,

            @Since(5)
            @Property(value = "The end of its delay.", example = "2027-01-04T00:00:00.000000000Z", omitted = true)
            Optional<Long> payableAtNanos) {}

    public long left() {
        return amount - refunded;
    }

    /** Its part of the seller's pending balance. */
    public long pending() {
        return isDelivered ? 0 : left();
    }

    /** Its part of the seller's payable balance, before payouts. */
    public long payable() {
        return isDelivered ? left() - fee : 0;
    }

    public String status(boolean isPaid, Claims claims) {
        if (!isPaid) {
            return "OPEN";
        }
        if (claims.disputed() > 0) {
            return "DISPUTED";
        }
        if (left() == 0 && amount > 0) {
            return claims.lost() > 0 ? "CHARGED_BACK" : "REFUNDED";
        }
        return isDelivered ? "DELIVERED" : "PAID";
    }

    /** The order after a refund, with the fee recomputed on the remainder. */
    public Order refunded(long more, Fees fees) {
        long all = refunded + more;
        long newFee = isDelivered ? fees.of(amount - all, rate) : 0;
        return new Order(orderId, sellerId, amount, all, isDelivered, newFee, rate);
    }

    /** The order after its delivery. */
    public Order delivered(int newRate, Fees fees) {
        return new Order(orderId, sellerId, amount, refunded, true, fees.of(left(), newRate), newRate);
    }
}
