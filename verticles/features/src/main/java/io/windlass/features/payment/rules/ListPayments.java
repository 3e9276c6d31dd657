package io.windlass.features.payment.rules;

import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists the payments of a tenant, newest first. The cursor is the id of a page's last payment. */
public record ListPayments(
        @Tenant int tenant,
        @Property("Only payments with this status.") Optional<Payment.Status> status,
        @Property(
                        value = "The page size.",
                        example = "100",
                        min = 1,
                        max = 1_000,
                        defaultValue = "100")
                int limit,
        @Property(value = "The next_cursor of the previous page.", example = "p-1")
                Optional<String> cursor)
        implements Question<Payments> {
    private static final Comparator<Payment> NEWEST_FIRST =
            Comparator.comparingLong(Payment::createdAtNanos)
                    .thenComparing(payment -> payment.id().paymentId())
                    .reversed();

    /** A page of payments. */
    public record PaymentList(
            @Property("The payments, newest first.") List<ListedPayment> payments,
            @Property(value = "The cursor of the next page.", example = "p-1")
                    Optional<String> nextCursor)
            implements RecordDocument {}

    /** A payment without its orders and attempts. */
    record ListedPayment(
            Payment.Id id,
            @Property("The status.") Payment.Status status,
            @Property(value = "The sum of its orders.", example = "30.00") String amount,
            @Property(value = "The currency.", example = "USD") String currency,
            @Property(value = "The buyer.", example = "u1") String buyer,
            @Property(value = "The refunded amount.", example = "0.00") String refunded,
            @Property(value = "The time of creation.", example = "2027-01-01T09:00:00.000000000Z")
                    long createdAtNanos)
            implements RecordDocument {
        static ListedPayment of(Payment payment) {
            Denomination money = payment.money();
            return new ListedPayment(
                    payment.id(),
                    payment.status(),
                    money.format(payment.amount()),
                    money.code(),
                    payment.buyer().buyer(),
                    money.format(payment.refunded()),
                    payment.createdAtNanos());
        }
    }

    @Override
    public Finding<Payments> ask(Payments committed, Moment now) {
        Optional<Payment> last =
                cursor.flatMap(id -> committed.payments.find(new Payment.Id(tenant, id)));
        if (cursor.isPresent() && last.isEmpty()) {
            return new Finding.Found<>(
                    new Malformed(
                            FieldType.INVALID_FIELD,
                            "cursor",
                            "cursor must be the next_cursor of a page"));
        }
        List<Payment> found = new ArrayList<>();
        long time = last.map(Payment::createdAtNanos).orElse(Long.MAX_VALUE);
        for (Payment.Status wanted :
                status.map(List::of).orElse(List.of(Payment.Status.values()))) {
            long group = Payments.statusGroup(tenant, wanted);
            // The payments of one frame have the same time.
            found.addAll(committed.paymentsByStatus.between(group, time, time, Integer.MAX_VALUE));
            found.addAll(committed.paymentsByStatus.descending(group, time - 1, limit + 1));
        }
        last.ifPresent(end -> found.removeIf(one -> NEWEST_FIRST.compare(one, end) <= 0));
        found.sort(NEWEST_FIRST);
        Optional<String> next =
                found.size() > limit
                        ? Optional.of(found.get(limit - 1).id().paymentId())
                        : Optional.empty();
        return new Finding.Found<>(
                Answer.done(
                        new PaymentList(
                                found.stream().limit(limit).map(ListedPayment::of).toList(),
                                next)));
    }
}
