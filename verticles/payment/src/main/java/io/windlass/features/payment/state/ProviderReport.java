package io.windlass.features.payment.state;

import io.windlass.kernel.record.StoredCode;

/**
 * A fact about a payment that its provider reports by an answer, a webhook or a balance
 * transaction. Reports may come twice and in any order.
 *
 * @param providerId the provider's id of the refund, dispute or charge; empty for a refused refund
 * @param refundId our id of the refund, if the provider knows one
 * @param amount minor units
 * @param reason the provider's word for it
 */
public record ProviderReport(Kind kind, String providerId, String refundId, long amount, String reason) {
    /** The kinds of report. */
    public enum Kind implements StoredCode {
        /** The provider has a refund and has not completed it. */
        @Code(1)
        REFUND_PENDING,
        /** The buyer has a refund. */
        @Code(2)
        REFUND_SUCCEEDED,
        /** A refund was refused, or came back. */
        @Code(3)
        REFUND_FAILED,
        /** See {@link Dispute.Status#INQUIRY}. */
        @Code(4)
        DISPUTE_INQUIRY,
        /** See {@link Dispute.Status#CLOSED}. */
        @Code(5)
        DISPUTE_CLOSED,
        /** See {@link Dispute.Status#OPEN}. */
        @Code(6)
        DISPUTE_OPEN,
        /** See {@link Dispute.Status#LOST}. */
        @Code(7)
        DISPUTE_LOST,
        /** See {@link Dispute.Status#WON}. */
        @Code(8)
        DISPUTE_WON,
        /** The charge has failed, before or after its success. */
        @Code(9)
        CHARGE_FAILED,
        /** Some charge of the payment has failed; it may be a declined attempt. */
        @Code(10)
        CHARGE_DOUBTED,
        /** A debit of the sandbox has succeeded. */
        @Code(11)
        DEBIT_SUCCEEDED
    }

    /** A report about the charge. */
    public static ProviderReport ofCharge(Kind kind, String chargeId, String reason) {
        return new ProviderReport(kind, chargeId, "", 0, reason);
    }

    public ProviderReport as(Kind other) {
        return new ProviderReport(other, providerId, refundId, amount, reason);
    }

    public boolean isRefund() {
        return kind.compareTo(Kind.REFUND_FAILED) <= 0;
    }

    public boolean isDispute() {
        return !isRefund() && kind.compareTo(Kind.DISPUTE_WON) <= 0;
    }

    public RefundStanding.Status refundStatus() {
        return RefundStanding.Status.valueOf(kind.name().substring("REFUND_".length()));
    }

    public Dispute.Status disputeStatus() {
        return Dispute.Status.valueOf(kind.name().substring("DISPUTE_".length()));
    }

    /** Whether it has to wait until the charge is in our books. */
    public boolean isEarly(Payment payment) {
        return (isRefund() || isDispute()) && !payment.isBooked();
    }
}
