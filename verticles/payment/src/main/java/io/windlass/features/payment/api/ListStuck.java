package io.windlass.features.payment.api;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.payment.api.SellerBalances.SellerDebt;
import io.windlass.features.payment.provider.OptionalText;
import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.state.Debts;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PayoutSchedule;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.RefundStanding;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.features.payment.state.StuckRows;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.record.archive.RecordArchive;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the money that is overdue, whatever the cause. All kinds share one order, by id. */
public record ListStuck(
        @Tenant int tenant,

        @Property(value = "The page size.", example = "100", min = 1, max = 1_000, defaultValue = "1000")
        int limit,

        @Pages.Cursor Optional<String> cursor)
        implements Question<Payments> {
    private static final String NO_RESULT = "no result yet";

    /** A debit takes up to 14 business days. */
    private static final long DEBIT_NANOS = 30 * 86_400_000_000_000L;

    /** A refund that the provider has accepted takes up to five business days. */
    private static final long PENDING_REFUND_NANOS = 7 * 86_400_000_000_000L;

    static final long OVERDUE_NANOS = 3_600_000_000_000L;

    /** The stuck items by kind. */
    public record Stuck(
            @Property("Payments that may have been charged.")
            List<StuckPayment> payments,

            @Property("Refunds that the provider has not made.")
            List<StuckRefund> refunds,

            @Property("Payouts that the provider has not confirmed.")
            List<StuckPayout> payouts,

            @Property("Transfers that the wallet has refused.")
            List<StuckTransfer> transfers,

            @Pages.Next Optional<String> nextCursor,

            @Since(4) @Property("Payments with money that is owed or unassigned.")
            List<StuckDebt> debts,

            @Since(4) @Property("Sellers whose scheduled payout is refused.")
            List<StuckSchedule> schedules,

            @Since(5) @Property("Sellers whose payable balance or hotel account is negative.")
            List<SellerDebt> sellers,

            @Since(5)
            @Property(value = "Hotel stays with overdue money; missing if hotels cannot be read.", omitted = true)
            Optional<List<StuckStay>> reservations,

            @Since(6) @Property("Payable live money at an account of the provider that the tenant has left.")
            List<SellerDebt> stranded)
            implements RecordDocument {}

    /** A payment with money that is owed or unassigned. */
    public record StuckDebt(
            Payment.Id id,
            Unconfirmed money,

            @Since(5) @Property(value = "The provider's reason for the failed refund.", example = "declined")
            Optional<String> cause) {
        static StuckDebt of(Payment payment, PaymentStanding standing) {
            Debts debts = standing.debts();
            boolean isUnassigned = debts.unassigned() > 0;

            return new StuckDebt(
                    payment.id(),
                    new Unconfirmed(
                            payment.money().format(isUnassigned ? debts.unassigned() : debts.owed()),
                            payment.money().code(),
                            isUnassigned ? "unassigned" : "owed",
                            Math.max(payment.createdAtNanos(), standing.notes().sinceNanos())),
                    OptionalText.of(standing.notes().cause()));
        }
    }

    /** A schedule whose last run was refused. */
    public record StuckSchedule(Seller.Id id, Unconfirmed money) {
        static StuckSchedule of(Payments committed, Seller seller) {
            PayoutSchedule schedule = seller.schedule().orElseThrow();
            long payable =
                    committed.books.free(seller, committed.shownPsp(seller.id().tenant()));
            return new StuckSchedule(
                    seller.id(),
                    new Unconfirmed(
                            seller.money().format(payable),
                            seller.money().code(),
                            schedule.refusal().orElseThrow(),
                            seller.unpaidSinceNanos() == 0
                                    ? schedule.nextNanos() - PayoutSchedule.RETRY_NANOS
                                    : seller.unpaidSinceNanos()));
        }
    }

    /** A payment that may have been charged. */
    public record StuckPayment(
            @Property(value = "The payment.", example = "p-1")
            String paymentId,

            @Property("The status.") Payment.Status status,

            @Property(value = "The amount.", example = "30.00")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The result of the last attempt.", example = "no answer in time")
            String lastResult,

            @Since(5)
            @Property(value = "The time since which the money is due.", example = "2027-01-01T09:00:00.000000000Z")
            long dueSinceNanos) {
        static StuckPayment of(Payment payment) {
            int last = payment.attempts().size() - 1;
            return new StuckPayment(
                    payment.id().paymentId(),
                    payment.status(),
                    payment.money().format(payment.amount()),
                    payment.money().code(),
                    payment.attempts().get(last).result(),
                    payment.createdAtNanos());
        }
    }

    /** The amount of a refund or payout, and the result of its last attempt. */
    public record Unconfirmed(
            @Property(value = "The amount.", example = "10.00")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The last result.", example = "status 500")
            String lastResult,

            @Since(5)
            @Property(value = "The time since which the money is due.", example = "2027-01-01T09:00:00.000000000Z")
            long dueSinceNanos) {}

    /** A refund that Stripe has not confirmed. */
    public record StuckRefund(
            Refund.Id id,

            @Property(value = "The payment.", example = "p-1")
            String paymentId,

            @Property(value = "The order.", example = "o-1") String orderId,
            Unconfirmed money) {
        static StuckRefund of(Refund.Shown refund) {
            return new StuckRefund(
                    refund.id(),
                    refund.paymentId(),
                    refund.orderId(),
                    new Unconfirmed(
                            refund.amount(),
                            refund.currency(),
                            refund.lastResult().orElse(NO_RESULT),
                            refund.createdAtNanos()));
        }
    }

    /** A payout that Stripe has not confirmed. */
    public record StuckPayout(
            Payout.Id id,
            @Property(value = "The seller.", example = "s1") String sellerId,
            Unconfirmed money) {
        static StuckPayout of(Payout.Shown payout, long sinceNanos) {
            return new StuckPayout(
                    payout.id(),
                    payout.sellerId(),
                    new Unconfirmed(
                            payout.amount(),
                            payout.currency(),
                            payout.lastResult().orElse(NO_RESULT),
                            sinceNanos));
        }
    }

    /** A ledger transfer that the wallet refused. */
    record StuckTransfer(
            @Property(value = "The source account.", example = "payments:pending:s1")
            String fromAccount,

            @Property(value = "The destination account.", example = "payments:payable:s1")
            String toAccount,

            @Property(value = "The amount.", example = "10.00")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The time of the next attempt.", example = "2027-01-01T09:00:02Z")
            String retryAt,

            @Since(5)
            @Property(value = "The time since which the money is due.", example = "2027-01-01T09:00:00.000000000Z")
            long dueSinceNanos) {
        static StuckTransfer of(PendingTransfer posting) {
            return new StuckTransfer(
                    Ledger.PREFIX + posting.from(),
                    Ledger.PREFIX + posting.to(),
                    posting.money().format(posting.amount()),
                    posting.money().code(),
                    Timestamps.format(posting.retry().nextNanos()),
                    posting.retry().firstNanos());
        }
    }

    /** Money also becomes overdue while no event is logged, so the time of the request counts. */
    Plan<Payments> plan(Request request) {
        return partitions -> StuckStay.page(request, limit, cursor)
                .then(stays -> Plan.ask(
                        Home.route(tenant),
                        (committed, now) ->
                                page(committed, Deadlines.at(Math.max(now.timeNanos(), request.timeNanos())), stays)));
    }

    @Override
    public Finding<Payments> ask(Payments committed, Moment now) {
        return page(committed, Deadlines.at(now.timeNanos()), StuckStay.Page.UNREAD);
    }

    private Finding<Payments> page(Payments committed, Deadlines now, StuckStay.Page stays) {
        StuckRows rows = committed.stuck;
        List<SellerDebt> debtors = SellerBalances.debts(committed, tenant, cursor);
        List<SellerDebt> stranded = SellerBalances.stranded(committed, tenant, cursor, limit + 1);
        Stream<String> sellerIds = Stream.concat(debtors.stream(), stranded.stream())
                .map(one -> one.id().sellerId());
        Optional<String> last = Stream.of(rows.pageEnd(tenant, cursor, limit, sellerIds), stays.end())
                .flatMap(Optional::stream)
                .min(String::compareTo);
        Stream<Payment> overdue =
                rows.sessions.between(tenant, cursor, last).flatMap(one -> unlessDebit(committed, one).stream());
        List<StuckPayment> payments = Stream.concat(rows.payments.between(tenant, cursor, last), overdue)
                .map(StuckPayment::of)
                .toList();
        List<StuckPayout> payouts = rows.payouts
                .between(tenant, cursor, last)
                .filter(one -> isStuck(committed, one, now))
                .map(one -> StuckPayout.of(one.shown(committed), one.requestedAtNanos(committed)))
                .toList();
        List<StuckTransfer> transfers = rows.postings
                .between(tenant, cursor, last)
                .map(StuckTransfer::of)
                .toList();
        List<StuckDebt> debts = rows.debts
                .between(tenant, cursor, last)
                .map(one -> StuckDebt.of(committed.payment(one.id()), one))
                .toList();
        List<StuckSchedule> schedules = rows.schedules
                .between(tenant, cursor, last)
                .map(one -> StuckSchedule.of(committed, one))
                .toList();
        return new Finding.Found<>(Answer.done(new Stuck(
                payments,
                refunds(committed, last, now),
                payouts,
                transfers,
                last,
                debts,
                schedules,
                Stream.concat(debtors.stream().filter(one -> one.isIn(cursor, last)), stays.overdrawn(tenant, last))
                        .toList(),
                stays.upTo(last),
                stranded.stream().filter(one -> one.isIn(cursor, last)).toList())));
    }

    private List<StuckRefund> refunds(Payments committed, Optional<String> last, Deadlines now) {
        Stream<Refund> overdue = committed
                .stuck
                .refunding
                .between(tenant, cursor, last)
                .filter(one -> isStuck(committed, one, now))
                .map(one -> committed.refunds.get(one.id()));
        // The payment of a stuck refund may be archived.
        RecordArchive archive = committed.archive();
        Stream<Refund> owed = archive
                .readEach(
                        committed.stuck.unreturned.between(tenant, cursor, last).toList(),
                        one -> committed.refunds.find(one.id()).filter(refund -> isOwed(committed, refund)))
                .stream()
                .flatMap(Optional::stream);
        return archive.readEach(Stream.concat(overdue, owed).toList(), one -> StuckRefund.of(one.shown(committed)));
    }

    /** The payment of a session, unless it is a debit within its usual time. */
    static Optional<Payment> unlessDebit(Payments committed, StripeSession session) {
        Payment payment = committed.payment(session.id());
        boolean isUsual = payment.status() == Payment.Status.PROCESSING
                && session.retry().nextNanos() - payment.createdAtNanos() <= DEBIT_NANOS;
        return isUsual ? Optional.empty() : Optional.of(payment);
    }

    private static boolean isOwed(Payments committed, Refund refund) {
        Payment payment = committed.payment(refund.payment());
        return committed.books.standing(payment).surplus() > 0;
    }

    private static boolean isStuck(Payments committed, Payout payout, Deadlines deadlines) {
        return payout.isStuck(committed)
                || deadlines.delayedBy(OVERDUE_NANOS).isDue(payout.requestedAtNanos(committed));
    }

    static boolean isStuck(Payments committed, StripeSession.Refunding open, Deadlines deadlines) {
        Refund refund = committed.refunds.get(open.id());
        RefundStanding standing = committed.books.standing(refund);
        long usual = standing.providerId().isEmpty() ? OVERDUE_NANOS : PENDING_REFUND_NANOS;

        return open.retry().isOver()
                || (standing.status() == RefundStanding.Status.PENDING
                        && deadlines.delayedBy(usual).isDue(refund.createdAtNanos(committed)));
    }
}
