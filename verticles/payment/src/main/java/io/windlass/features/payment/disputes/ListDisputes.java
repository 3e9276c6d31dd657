package io.windlass.features.payment.disputes;

import io.windlass.features.payment.queries.Listing;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.Optional;

/** Lists the disputes of a tenant. */
public record ListDisputes(
        @Tenant int tenant,
        @Property("Only disputes with this status.") Optional<Dispute.Status> status,

        @Property(value = "Only disputes of this payment.", example = "p-1")
        Optional<String> paymentId,

        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements Listing<Dispute, Dispute.Shown> {
    /** A page of disputes. */
    public record DisputeList(
            @Property("The disputes, newest first.") List<Dispute.Shown> disputes,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    @Override
    public Listing.Range<Dispute> range(Payments committed) {
        return Listing.Range.of(committed.disputesByTenant, tenant);
    }

    @Override
    public Optional<Dispute> find(Payments committed, String id) {
        return committed.disputes.find(new Dispute.Id(tenant, id));
    }

    @Override
    public String id(Dispute row) {
        return row.id().disputeId();
    }

    @Override
    public List<Dispute.Shown> items(Payments committed, Dispute row) {
        return status.map(row.status()::equals).orElse(true)
                        && paymentId.map(row.paymentId()::equals).orElse(true)
                ? List.of(row.shown(committed))
                : List.of();
    }

    @Override
    public Document page(List<Dispute.Shown> items, Optional<String> nextCursor) {
        return new DisputeList(items, nextCursor);
    }
}
