package io.windlass.features.payment.queries;

import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Adds up the succeeded payments of a tenant by the hour of their creation. The limit counts those it reads. */
public record PaymentVolume(
        @Tenant int tenant,

        @Property(value = "The start of the first hour.", example = "2027-01-01T09:00:00.000000000Z")
        long fromNanos,

        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements PaymentListing<PaymentVolume.Hour> {
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    /** A page of sums. */
    public record Volume(
            @Property("The sums, newest first. The next page may add to the last of them.")
            List<Hour> hours,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    /** The payments of an hour in one currency. */
    public record Hour(
            @Property(
                    name = "start",
                    value = "A whole number of hours after from.",
                    example = "2027-01-01T09:00:00.000000000Z")
            long startAtNanos,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The number of payments.", example = "2")
            long count,

            @Property(value = "Their sum, before refunds and fees.", example = "30.00")
            String amount) {
        Hour plus(Hour other) {
            BigDecimal sum = new BigDecimal(amount).add(new BigDecimal(other.amount));
            return new Hour(startAtNanos, currency, count + other.count, sum.toPlainString());
        }
    }

    @Override
    public Listing.Range<Payment> range(Payments committed) {
        List<Long> succeeded = List.of(Payments.statusGroup(tenant, Payment.Status.SUCCEEDED));
        return new Listing.Range<>(committed.paymentsByStatus, succeeded, fromNanos, Long.MAX_VALUE);
    }

    @Override
    public List<Hour> items(Payments committed, Payment row) {
        return List.of(hour(row.createdAtNanos(), row.money(), 1, BigInteger.valueOf(row.amount())));
    }

    Hour hour(long timeNanos, Denomination money, long count, BigInteger units) {
        long start = timeNanos - (timeNanos - fromNanos) % HOUR_NANOS;
        return new Hour(start, money.code(), count, new BigDecimal(units, money.scale()).toPlainString());
    }

    @Override
    public Document page(List<Hour> items, Optional<String> nextCursor) {
        Map<Hour, Hour> sums = new TreeMap<>(
                Comparator.comparingLong(Hour::startAtNanos).reversed().thenComparing(Hour::currency));
        items.forEach(one -> sums.merge(one, one, Hour::plus));
        return new Volume(List.copyOf(sums.values()), nextCursor);
    }
}
