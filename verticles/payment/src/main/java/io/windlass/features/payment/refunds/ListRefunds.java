package io.windlass.features.payment.refunds;

import io.windlass.features.payment.queries.ListPayments;
import io.windlass.features.payment.queries.Listing;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.RefundStanding;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.Optional;

/** Lists the refunds of a tenant. */
public record ListRefunds(
        @Tenant int tenant,
        @Property("Only refunds with this status.") Optional<RefundStanding.Status> status,

        @Property(value = "Only refunds of this payment.", example = "p-1")
        Optional<String> paymentId,

        ListPayments.Period period,
        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements Listing<SettlementItem, Refund.Shown> {
    /** A page of refunds. */
    public record RefundList(
            @Property("The refunds, newest first.") List<Refund.Shown> refunds,

            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    @Override
    public Listing.Range<SettlementItem> range(Payments committed) {
        return period.of(committed.refundsByTime, List.of((long) tenant));
    }

    @Override
    public Optional<SettlementItem> find(Payments committed, String id) {
        return committed.ours.find(SettlementItem.Id.of(tenant, SettlementItem.Kind.REFUND, id));
    }

    @Override
    public String id(SettlementItem row) {
        return row.reference();
    }

    /** The index also has the entries of disputes, which are no refunds. */
    @Override
    public List<Refund.Shown> items(Payments committed, SettlementItem row) {
        return committed
                .refunds
                .find(new Refund.Id(tenant, row.reference()))
                .filter(refund -> paymentId.map(refund.paymentId()::equals).orElse(true))
                .filter(refund -> status.map(committed.books.standing(refund).status()::equals)
                        .orElse(true))
                .map(refund -> refund.shown(committed))
                .stream()
                .toList();
    }

    @Override
    public Document page(List<Refund.Shown> items, Optional<String> nextCursor) {
        return new RefundList(items, nextCursor);
    }
}
