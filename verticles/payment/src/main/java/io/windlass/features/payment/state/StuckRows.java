package io.windlass.features.payment.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.wallet.orders.Receivers;
import io.windlass.kernel.record.OverdueCount;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.PartialIndex;
import io.windlass.kernel.record.RecordFollower;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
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
    public final Debtors debtors;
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
        this.debtors = new Debtors(state);
        state.sellers.follow(debtors);
        this.disputes = new PartialIndex<>(
                state.disputes,
                Dispute::isUndecided,
                one -> one.id().tenant(),
                one -> one.id().disputeId());
    }

    /** The last id of the page after {@code cursor} that also has {@code sellerIds}; empty if that page is the last. */
    public Optional<String> pageEnd(int tenant, Optional<String> cursor, int limit, Stream<String> sellerIds) {
        List<String> ids = Stream.concat(
                        sellerIds,
                        Stream.of(payments, sessions, refunding, unreturned, payouts, postings, debts, schedules)
                                .flatMap(index -> index.names(tenant, cursor, limit + 1)))
                .distinct()
                .sorted()
                .toList();
        return Pages.next(ids, limit, id -> id);
    }

    /**
     * Finds the sellers with a negative payable balance. A transfer changes no row of payments, so it reads all
     * accounts.
     */
    public static final class Debtors implements RecordFollower<Seller> {
        private static final int ENTRY_BYTES = 144;

        private final Payments state;
        private final Map<Integer, Watched> byRow = new HashMap<>();

        /** The name hashes of the plain and the live payable accounts; none while the seller keeps its own sum. */
        private record Watched(int tenant, List<Id128> accounts, long olderPayable) {}

        private Debtors(Payments state) {
            this.state = state;
        }

        /** The debtors of the tenants that meet a condition. */
        public Stream<Seller> of(IntPredicate tenants) {
            return IntStream.range(0, (int) state.sellers.count())
                    .filter(row -> {
                        Watched one = byRow.computeIfAbsent(row, this::watch);
                        return tenants.test(one.tenant)
                                && (one.olderPayable < 0
                                        || one.accounts.stream()
                                                .flatMap(name -> state.ledger.receivers.find(name).stream())
                                                .anyMatch(funds -> funds.posted() < 0));
                    })
                    .mapToObj(state.sellers::at);
        }

        private Watched watch(int row) {
            Seller seller = state.sellers.at(row);
            Seller.Id id = seller.id();
            return new Watched(
                    id.tenant(),
                    seller.psp().stream()
                            .flatMap(psp -> psp == Psp.OWN_LIVE ? Stream.of(psp, Psp.STRIPE_LIVE) : Stream.of(psp))
                            .map(psp ->
                                    new Accounts(id.tenant(), psp, !seller.psp().equals(Optional.of(psp))))
                            .map(set -> Receivers.name(
                                    id.tenant(), Ledger.PREFIX + state.accounts.payableName(seller, set)))
                            .toList(),
                    seller.older().payable());
        }

        @Override
        public void leaves(int row, Seller seller) {
            byRow.remove(row);
        }

        @Override
        public void enters(int row, Seller seller) {
            // Its id cannot be read yet.
        }

        @Override
        public long memoryBytes() {
            return state.sellers.count() * ENTRY_BYTES;
        }
    }
}
