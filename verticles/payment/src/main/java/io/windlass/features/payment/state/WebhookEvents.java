package io.windlass.features.payment.state;

import java.util.List;

/** The names of the webhook events that payments send. */
public final class WebhookEvents {
    public static final String PAYMENT_SUCCEEDED = "payment.succeeded";
    public static final String PAYMENT_FAILED = "payment.failed";
    public static final String PAYMENT_CANCELLED = "payment.cancelled";
    public static final String PAYMENT_REFUNDED = "payment.refunded";
    public static final String PAYMENT_CORRECTED = "payment.corrected";
    public static final String REFUND_FAILED = "refund.failed";
    public static final String DISPUTE_OPENED = "dispute.opened";
    public static final String DISPUTE_WON = "dispute.won";
    public static final String DISPUTE_LOST = "dispute.lost";
    public static final String DISPUTE_CLOSED = "dispute.closed";
    public static final String PAYOUT_PAID = "payout.paid";
    public static final String PAYOUT_FAILED = "payout.failed";
    public static final String RECONCILIATION_ENDED = "reconciliation.ended";

    public static final List<String> ALL = List.of(
            PAYMENT_SUCCEEDED,
            PAYMENT_FAILED,
            PAYMENT_CANCELLED,
            PAYMENT_REFUNDED,
            PAYMENT_CORRECTED,
            REFUND_FAILED,
            DISPUTE_OPENED,
            DISPUTE_WON,
            DISPUTE_LOST,
            DISPUTE_CLOSED,
            PAYOUT_PAID,
            PAYOUT_FAILED,
            RECONCILIATION_ENDED);

    /** The name in the outbox of a {@link #PAYMENT_REFUNDED} whose subject is the refund. */
    public static final String REFUND_SUCCEEDED = "refund.succeeded";

    private WebhookEvents() {}
}
