package io.windlass.features.payment.state;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;

/** A refund to a buyer. */
public record Refund(Id id, String paymentId, String orderId, long amount) {
    static final RecordTable<Id, Refund> ROWS =
            RecordTable.of("payment-refunds", Id.class, Refund.class);

    /** Names a refund. */
    public record Id(
            @Tenant int tenant,
            @Property(value = "The refund.", example = "r-1", code = "invalid-id")
                    String refundId) {}

    /** A refund as clients see it. */
    public record Shown(
            Id id,
            @Property(value = "The payment.", example = "p-1") String paymentId,
            @Property(value = "The order.", example = "o-1") String orderId,
            @Property(value = "The amount.", example = "10.00") String amount,
            @Property(value = "The currency.", example = "USD") String currency,
            @Property(value = "The status.", example = "SUCCEEDED") String status,
            @Property(value = "The result of the last request to Stripe.", example = "status 500")
                    Optional<String> lastResult,
            @Property(value = "The time of the next request.", example = "2027-01-01T09:00:02Z")
                    Optional<String> retryAt)
            implements RecordDocument {}

    public Payment.Id payment() {
        return new Payment.Id(id.tenant(), paymentId);
    }

    /** The refund of a late charge covers all orders; clients name it by the first. */
    public String orderIn(Payment payment) {
        return orderId.isEmpty() ? payment.orders().get(0).orderId() : orderId;
    }

    public Shown shown(Payments state) {
        Payment payment = state.payments.find(payment()).orElseThrow();
        Optional<StripeSession.Refunding> open = state.refunding.find(id);
        return new Shown(
                id,
                paymentId,
                orderIn(payment),
                payment.money().format(amount),
                payment.money().code(),
                open.isPresent() ? "PENDING" : "SUCCEEDED",
                open.flatMap(StripeRequest::lastResult),
                open.flatMap(StripeRequest::retryAt));
    }
}
