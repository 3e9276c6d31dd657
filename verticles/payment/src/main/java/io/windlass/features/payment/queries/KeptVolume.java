package io.windlass.features.payment.queries;

import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.RecentSums;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The first page of a {@link PaymentVolume}: the sums that the partition keeps, and a walk over the payments that are
 * older than those.
 *
 * @param untilNanos the last time of creation that {@code kept} lacks
 */
public record KeptVolume(PaymentVolume asked, long untilNanos, List<PaymentVolume.Hour> kept)
        implements PaymentListing<PaymentVolume.Hour> {
    public static Plan<Payments> plan(PaymentVolume asked) {
        if (asked.cursor().isPresent()) {
            return new ListWalk<>(asked);
        }
        return partitions -> Plan.read(Home.route(asked.tenant()), new ReadSums(asked))
                .then(first -> new ListWalk<>(first).begin(partitions));
    }

    private record ReadSums(PaymentVolume asked) implements RowLookup<Payments, KeptVolume> {
        @Override
        public KeptVolume read(Payments committed, Moment now) {
            if (!RecentSums.covers(asked.fromNanos(), now.timeNanos())) {
                return new KeptVolume(asked, Long.MAX_VALUE, List.of());
            }
            Map<Integer, Denomination> currencies = committed.currencies(asked.tenant()).stream()
                    .collect(Collectors.toMap(Denomination::currency, money -> money));
            List<PaymentVolume.Hour> kept = committed.volumes.from(asked.tenant(), asked.fromNanos()).stream()
                    .map(one -> asked.hour(one.startNanos(), currencies.get(one.unit()), one.count(), one.sum()))
                    .toList();
            return new KeptVolume(asked, committed.volumes.since(), kept);
        }
    }

    @Override
    public int tenant() {
        return asked.tenant();
    }

    @Override
    public int limit() {
        return asked.limit();
    }

    @Override
    public Optional<String> cursor() {
        return Optional.empty();
    }

    @Override
    public Listing.Range<Payment> range(Payments committed) {
        Listing.Range<Payment> all = asked.range(committed);
        return new Listing.Range<>(
                all.index(), untilNanos < all.first() ? List.of() : all.groups(), all.first(), untilNanos);
    }

    @Override
    public List<PaymentVolume.Hour> items(Payments committed, Payment row) {
        return asked.items(committed, row);
    }

    @Override
    public Document page(List<PaymentVolume.Hour> items, Optional<String> nextCursor) {
        return asked.page(Stream.concat(kept.stream(), items.stream()).toList(), nextCursor);
    }
}
