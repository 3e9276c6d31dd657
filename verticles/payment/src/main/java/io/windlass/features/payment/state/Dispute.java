package io.windlass.features.payment.state;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * A buyer's objection to a charge.
 *
 * @param fee the provider's fee, if it is in the payment's currency
 * @param sequence of the event that recorded it
 * @param retry the schedule of look-ups at Stripe, which end with its outcome
 * @param debited the sum of its negative entries, as {@code credited} is that of its positive ones
 */
public record Dispute(
        Id id,
        String paymentId,
        long amount,
        Status status,
        String reason,
        long fee,
        long sequence,
        Retry retry,
        @Since(4) long evidenceDueNanos,
        @Since(6) long debited,
        @Since(6) long credited) {
    static final RecordTable<Id, Dispute> ROWS = RecordTable.of("payment-disputes", Id.class, Dispute.class);

    /** The references in settlement files; the id of the payment follows. */
    public static final String WITHDRAWN = "dispute ";

    public static final String REINSTATED = "dispute_reversal ";

    private static final long POLL_NANOS = 6 * 3_600_000_000_000L;

    /** Names a dispute. */
    public record Id(
            @Tenant int tenant,

            @Property(value = "The provider's id of the dispute.", example = "dp_1")
            String disputeId) {}

    /** The states of a dispute. It only ever moves to a later one: a bank may reverse a loss. */
    public enum Status implements StoredCode {
        /** The bank asks about the charge and has taken no money. */
        @Code(1)
        INQUIRY(WebhookEvents.DISPUTE_OPENED),
        /** The inquiry ended without a chargeback. */
        @Code(2)
        CLOSED(WebhookEvents.DISPUTE_CLOSED),
        /** The bank has taken the money and has yet to decide. */
        @Code(3)
        OPEN(WebhookEvents.DISPUTE_OPENED),
        /** The buyer keeps the money. */
        @Code(4)
        LOST(WebhookEvents.DISPUTE_LOST),
        /** The money is back. */
        @Code(5)
        WON(WebhookEvents.DISPUTE_WON);

        private final String event;

        Status(String event) {
            this.event = event;
        }

        @Override
        public String word() {
            return name();
        }

        /** The webhook that announces it. */
        public String event() {
            return event;
        }

        /** Whether the bank has taken the money at some time. */
        public boolean isChargeback() {
            return compareTo(OPEN) >= 0;
        }
    }

    /** A dispute as clients see it. */
    public record Shown(
            Id id,

            @Property(value = "The payment.", example = "p-1")
            String paymentId,

            @Property(value = "The orders of the payment.", example = "o-1")
            List<String> orderIds,

            @Property(value = "The disputed amount.", example = "30.00")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property("The status.") Status status,

            @Property(
                    value = "The provider's word for the reason.",
                    example = "fraudulent",
                    pattern = ProviderEntry.NAME_OR_EMPTY)
            String reason,

            @Property(value = "The provider's fee.", example = "15.00")
            String fee,

            @Property(value = "The time at which the node heard of it.", example = "2027-01-01T09:00:00.000000000Z")
            long createdAtNanos,

            Psp.Shown psp,

            @Since(4) @Property(value = "The deadline for evidence.", example = "2027-01-09T23:59:59Z")
            Optional<String> evidenceDueAt)
            implements RecordDocument {}

    public Payment.Id payment() {
        return new Payment.Id(id.tenant(), paymentId);
    }

    public Shown shown(Payments state) {
        Payment payment = state.payment(payment());
        Denomination money = payment.money();
        return new Shown(
                id,
                paymentId,
                payment.orderIds(),
                money.format(amount),
                money.code(),
                status,
                reason,
                money.format(fee),
                retry.firstNanos(),
                state.books.standing(payment).psp().shown(),
                evidenceDueNanos == 0 ? Optional.empty() : Optional.of(Timestamps.format(evidenceDueNanos)));
    }

    /** The money that the bank has taken: that of the entries, or the disputed amount until one is known. */
    public long withdrawn() {
        return debited > 0 ? debited : status.isChargeback() ? amount : 0;
    }

    /** The part of it that has come back: that of the entries, or all of a won dispute until one is known. */
    public long reinstated() {
        return credited > 0 ? Math.min(credited, withdrawn()) : status == Status.WON ? withdrawn() : 0;
    }

    public Claims claims() {
        long gone = withdrawn() - reinstated();
        return status == Status.OPEN ? new Claims(0, gone, 0, 0) : new Claims(0, 0, gone, 0);
    }

    public Dispute with(Status next, long nextAmount) {
        return new Dispute(
                id, paymentId, nextAmount, next, reason, fee, sequence, retry, evidenceDueNanos, debited, credited);
    }

    /** A copy that takes its money for entries, as those of format 5 were not added up. */
    public Dispute withKnownSums() {
        return plusEntry(debited - withdrawn()).plusEntry(Math.max(0, reinstated() - credited));
    }

    /** A copy with a further entry of {@code units}. */
    public Dispute plusEntry(long units) {
        return new Dispute(
                id,
                paymentId,
                amount,
                status,
                reason,
                fee,
                sequence,
                retry,
                evidenceDueNanos,
                debited + Math.max(0, -units),
                credited + Math.max(0, units));
    }

    /**
     * A copy with the next look-up. A loss moves no money, so no balance transaction reports it.
     */
    public Dispute polled(Payments state, Moment moment) {
        boolean isAwaited = isUndecided() && state.sessions.contains(payment());
        // The first look-up brings the deadline for evidence.
        boolean isFirst = retry.attempts() == 0 && state.entries.progress.contains(state.stripe.feed(payment()));
        Retry next = isAwaited
                ? new Retry(retry.attempts() + 1, retry.firstNanos(), moment.timeNanos() + (isFirst ? 0 : POLL_NANOS))
                : retry.done();
        return new Dispute(
                id, paymentId, amount, status, reason, fee, sequence, next, evidenceDueNanos, debited, credited);
    }

    public Dispute plusFee(long more) {
        return new Dispute(
                id,
                paymentId,
                amount,
                status,
                reason,
                fee + more,
                sequence,
                retry,
                evidenceDueNanos,
                debited,
                credited);
    }

    public Dispute withEvidenceDue(long nanos) {
        return new Dispute(id, paymentId, amount, status, reason, fee, sequence, retry, nanos, debited, credited);
    }

    boolean isUndecided() {
        return status == Status.INQUIRY || status == Status.OPEN;
    }
}
