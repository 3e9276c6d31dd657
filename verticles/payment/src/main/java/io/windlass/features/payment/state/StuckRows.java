package io.windlass.features.payment.state;

import io.windlass.kernel.record.OverdueCount;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.PartialIndex;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The committed rows that may need an operator, by id. */
public final class StuckRows {

    public final PartialIndex<Payment> payments;
    public final PartialIndex<StripeSession> sessions;
    public final PartialIndex<StripeSession.Refunding> refunding;
    public final PartialIndex<RefundStanding> unreturned;
    public final PartialIndex<Payout> payouts;
    public final OverdueCount<Payout> overduePayouts;
    public final PartialIndex<PendingTransfer> postings;
    public final PartialIndex<PaymentStanding> debts;
    public final PartialIndex<Seller> schedules;
    public final PartialIndex<Seller> debtors;
    public final PartialIndex<Dispute> disputes;
    final PartialIndex<Payout> payoutsBySeller;

    StuckRows(Payments state) {
        this.payments = new PartialIndex<>(
                state.payments,
                one -> one.status() == Payment.Status.UNKNOWN && one.retry().isOver(),
                one -> one.id().tenant(),
                one -> one.id().paymentId());
        this.sessions = new PartialIndex<>(
                state.sessions,
                StripeSession::isOverdue,
                one -> one.id().tenant(),
                one -> one.id().paymentId());
        this.refunding = new PartialIndex<>(
                state.refunding,
                one -> true,
                one -> one.id().tenant(),
                one -> one.id().refundId());
        this.unreturned = new PartialIndex<>(
                state.books.refunds,
                RefundStanding::isUnreturned,
                one -> one.id().tenant(),
                one -> one.id().refundId());
        this.payouts = new PartialIndex<>(
                state.payouts,
                one -> one.status() == Payout.Status.PROCESSING,
                one -> one.id().tenant(),
                one -> one.id().payoutId());
        this.overduePayouts = new OverdueCount<>(
                state.payouts, one -> one.status() == Payout.Status.PROCESSING, one -> one.requestedAtNanos(state));
        this.payoutsBySeller = new PartialIndex<>(
                state.payouts,
                one -> one.status() == Payout.Status.PROCESSING,
                one -> one.id().tenant(),
                Payout::sellerId);
        this.postings = new PartialIndex<>(
                state.postings,
                one -> !one.retry().isOver(),
                PendingTransfer::tenant,
                one -> one.id().toString());
        this.debts = new PartialIndex<>(
                state.books.payments,
                one -> one.debts().isOpen(),
                one -> one.id().tenant(),
                one -> one.id().paymentId());
        this.schedules = new PartialIndex<>(
                state.sellers,
                one -> one.schedule().flatMap(PayoutSchedule::refusal).isPresent(),
                one -> one.id().tenant(),
                one -> one.id().sellerId());
        this.debtors = new PartialIndex<>(
                state.sellers,
                one -> one.payable() < 0,
                one -> one.id().tenant(),
                one -> one.id().sellerId());
        this.disputes = new PartialIndex<>(
                state.disputes,
                Dispute::isUndecided,
                one -> one.id().tenant(),
                one -> one.id().disputeId());
    }

    /** The last id of the page after {@code cursor}; empty if that page is the last. */
    public Optional<String> pageEnd(int tenant, Optional<String> cursor, int limit) {
        List<String> ids = Stream.of(
                        payments, sessions, refunding, unreturned, payouts, postings, debts, schedules, debtors)
                .flatMap(index -> index.names(tenant, cursor, limit + 1))
                .distinct()
                .sorted()
                .toList();
        return Pages.next(ids, limit, id -> id);
    }
}
