package io.windlass.features.payment.queries;

import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.PaymentView;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.record.archive.GroupIndex;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the payments of a tenant. */
public record ListPayments(
        @Tenant int tenant,
        @Property("Only payments with this status.") Optional<Payment.Status> status,

        @Property(value = "Only payments of this buyer.", example = "u1")
        Optional<String> buyer,

        Period period,
        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements PaymentListing<ListPayments.ListedPayment> {
    /** The times of creation that a list is limited to. */
    public record Period(
            @Property(value = "Only those created on this day, in UTC.", example = "2027-01-01")
            Optional<LocalDate> date,

            @Property(
                    name = "from",
                    value = "Only those created at this time or later.",
                    example = "2027-01-01T09:00:00.000000000Z")
            Optional<Long> fromAtNanos,

            @Property(
                    name = "to",
                    value = "Only those created before this time.",
                    example = "2027-02-01T09:00:00.000000000Z")
            Optional<Long> toAtNanos) {
        /** The range of an index by time. */
        public <R> Listing.Range<R> of(GroupIndex<R> index, List<Long> groups) {
            return new Listing.Range<>(index, groups, firstNanos(), lastNanos());
        }

        public long firstNanos() {
            return Math.max(
                    fromAtNanos.orElse(0L), day().map(UtcDay::firstNanos).orElse(0L));
        }

        /** The last time that is still in the period. */
        public long lastNanos() {
            return Math.min(
                    toAtNanos.orElse(Long.MAX_VALUE) - 1,
                    day().map(UtcDay::lastNanos).orElse(Long.MAX_VALUE));
        }

        /** No row has a day that nanoseconds cannot count. */
        private Optional<UtcDay> day() {
            return date.map(one -> UtcDay.of(one).orElse(new UtcDay(-1)));
        }
    }

    /** A page of payments. */
    public record PaymentList(
            @Property("The payments, newest first.") List<ListedPayment> payments,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    /** A payment without its orders and attempts. */
    public record ListedPayment(
            Payment.Id id,
            @Property("The status.") Payment.Status status,

            @Property(value = "The sum of its orders.", example = "30.00")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The buyer.", example = "u1") String buyer,

            @Property(value = "The refunded amount.", example = "0.00")
            String refunded,

            @Property(value = "The time of creation.", example = "2027-01-01T09:00:00.000000000Z")
            long createdAtNanos,

            PaymentView.More more)
            implements RecordDocument {
        public static ListedPayment of(Payments state, Payment payment) {
            Denomination money = payment.money();
            PaymentStanding standing = state.books.standing(payment);
            return new ListedPayment(
                    payment.id(),
                    payment.status(),
                    money.format(payment.amount()),
                    money.code(),
                    payment.buyer().buyer(),
                    money.format(standing.refunded(payment)),
                    payment.createdAtNanos(),
                    PaymentView.more(payment, standing, state.details(payment.id())));
        }
    }

    @Override
    public Listing.Range<Payment> range(Payments committed) {
        return period.of(
                committed.paymentsByStatus,
                status.map(Stream::of)
                        .orElseGet(() -> Stream.of(Payment.Status.values()))
                        .map(one -> Payments.statusGroup(tenant, one))
                        .toList());
    }

    @Override
    public List<ListedPayment> items(Payments committed, Payment row) {
        return buyer.orElse(row.buyer().buyer()).equals(row.buyer().buyer())
                ? List.of(ListedPayment.of(committed, row))
                : List.of();
    }

    @Override
    public Document page(List<ListedPayment> items, Optional<String> nextCursor) {
        return new PaymentList(items, nextCursor);
    }
}
