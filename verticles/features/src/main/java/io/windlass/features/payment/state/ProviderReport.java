package io.windlass.features.payment.state;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.rule.Moment;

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
        REFUND_PENDING(1),
        /** The buyer has a refund. */
        REFUND_SUCCEEDED(2),
        /** A refund was refused, or came back. */
        REFUND_FAILED(3),
        /** See {@link Dispute.Status#INQUIRY}. */
        DISPUTE_INQUIRY(4),
        /** See {@link Dispute.Status#CLOSED}. */
        DISPUTE_CLOSED(5),
        /** See {@link Dispute.Status#OPEN}. */
        DISPUTE_OPEN(6),
        /** See {@link Dispute.Status#LOST}. */
        DISPUTE_LOST(7),
        /** See {@link Dispute.Status#WON}. */
        DISPUTE_WON(8),
        /** The charge has failed, before or after its success. */
        CHARGE_FAILED(9),
        /** Some charge of the payment has failed; it may be a declined attempt. */
        CHARGE_DOUBTED(10),
        /** A debit of the sandbox has succeeded. */
        DEBIT_SUCCEEDED(11);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /** A report about the charge. */
    public static ProviderReport ofCharge(Kind kind, String chargeId, String reason) {
        return new ProviderReport(kind, chargeId, "", 0, reason);
    }

    public ProviderReport as(Kind other) {
        return new ProviderReport(other, providerId, refundId, amount, reason);
    }

    boolean isRefund() {
        return kind.compareTo(Kind.REFUND_FAILED) <= 0;
    }

    boolean isDispute() {
        return !isRefund() && kind.compareTo(Kind.DISPUTE_WON) <= 0;
    }

    RefundStanding.Status refundStatus() {
        return RefundStanding.Status.valueOf(kind.name().substring("REFUND_".length()));
    }

    Dispute.Status disputeStatus() {
        return Dispute.Status.valueOf(kind.name().substring("DISPUTE_".length()));
    }

    /** Whether it has to wait until the charge is in our books. */
    boolean isEarly(Payment payment) {
        return (isRefund() || isDispute()) && !payment.isBooked();
    }

    /** Whether it would change anything. */
    public boolean isNews(Payments state, Payment payment) {
        if (isEarly(payment)) {
            return false;
        }
        if (isRefund()) {
            return Refunds.isNews(state, payment.id(), this);
        }
        if (isDispute()) {
            return Dispute.isNews(state, payment.id(), this);
        }
        PaymentStanding.Failure failure = state.books.standing(payment).failure();
        return !failure.isFailed()
                && switch (kind) {
                    case CHARGE_DOUBTED ->
                        payment.isBooked() && !failure.doubtedCharge().equals(providerId);
                    case DEBIT_SUCCEEDED -> !payment.isBooked();
                    default -> true;
                };
    }

    /** Books the report if it is news. Called by events only. */
    public void take(Payments state, Payment.Id id, Moment moment) {
        Payment payment = state.payments.find(id).orElseThrow();
        if (!isNews(state, payment)) {
            return;
        }
        if (isRefund()) {
            new Refunds(state, moment).take(payment, this);
        } else if (isDispute()) {
            Dispute.take(state, payment, this, moment);
        } else if (kind == Kind.CHARGE_FAILED) {
            new Claiming(state, id, moment)
                    .failCharge(Payment.Attempt.shortened("the charge has failed: " + reason), moment.timeNanos());
        } else if (kind == Kind.CHARGE_DOUBTED) {
            new Claiming(state, id, moment).doubt(providerId);
            state.askStripe(id, StripeSession.Step.WATCH, moment);
        } else {
            long now = moment.timeNanos();
            state.sandbox.put(SettlementItem.of(
                    id.tenant(), SettlementItem.Kind.CHARGE, id.paymentId(), payment.money(), payment.amount(), now));
            new Income(state, payment.with(payment.checkout().charged(now)), moment).take("paid by debit");
        }
    }
}
