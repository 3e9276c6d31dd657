package io.windlass.features.payment.sellers;

import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** Lists the sellers of a tenant by id. */
public record ListSellers(
        @Tenant int tenant,
        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor) implements Plan<Payments>, RowLookup<Payments, List<Seller.Shown>> {
    /** A page of sellers. */
    public record SellerList(
            @Property("The sellers, by id.") List<Seller.Shown> sellers,

            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    @Override
    public List<Seller.Shown> read(Payments committed, Moment now) {
        return committed
                .sellersByName
                .after(tenant, Optional.empty(), cursor)
                .map(seller -> seller.shown(committed))
                .limit(limit + 1L)
                .toList();
    }

    @Override
    public Step<Payments, Answer> begin(int partitions) {
        return Plan.readAll(partitions, this).map(this::join);
    }

    private Answer join(List<List<Seller.Shown>> parts) {
        List<Seller.Shown> all = parts.stream().flatMap(List::stream).toList();
        Optional<String> next = Pages.next(all, limit, one -> one.id().sellerId());
        return Answer.done(new SellerList(all.stream().limit(limit).toList(), next));
    }
}
