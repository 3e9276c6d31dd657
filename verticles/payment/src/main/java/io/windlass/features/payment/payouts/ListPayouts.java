package io.windlass.features.payment.payouts;

import io.windlass.features.payment.queries.Listing;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.Optional;

/** Lists the payouts of a tenant. */
public record ListPayouts(
        @Tenant int tenant,
        @Property("Only payouts with this status.") Optional<Payout.Status> status,

        @Property(value = "Only payouts to this seller.", example = "s1")
        Optional<String> sellerId,

        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements Listing<Payout, Payout.Shown> {
    /** A page of payouts. */
    public record PayoutList(
            @Property("The payouts, newest first.") List<Payout.Shown> payouts,

            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    @Override
    public Listing.Range<Payout> range(Payments committed) {
        return Listing.Range.of(committed.payoutsByTenant, tenant);
    }

    @Override
    public Optional<Payout> find(Payments committed, String id) {
        return committed.payouts.find(new Payout.Id(tenant, id));
    }

    @Override
    public String id(Payout row) {
        return row.id().payoutId();
    }

    @Override
    public List<Payout.Shown> items(Payments committed, Payout row) {
        return status.map(row.status()::equals).orElse(true)
                        && sellerId.map(row.sellerId()::equals).orElse(true)
                ? List.of(row.shown(committed))
                : List.of();
    }

    @Override
    public Document page(List<Payout.Shown> items, Optional<String> nextCursor) {
        return new PayoutList(items, nextCursor);
    }
}
