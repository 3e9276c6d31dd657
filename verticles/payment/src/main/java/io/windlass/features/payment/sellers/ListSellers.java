package io.windlass.features.payment.sellers;

import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Lists the sellers of a tenant by id. */
public record ListSellers(
        @Tenant int tenant,
        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements Survey<List<Seller.Shown>>, RowLookup<Payments, List<Seller.Shown>> {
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
    public List<Seller.Shown> part(Cut cut, Moment moment) {
        TreeMap<String, Seller> first = new TreeMap<>();
        Seller.ROWS.forEach(cut, seller -> {
            if (seller.id().tenant() == tenant && seller.id().sellerId().compareTo(cursor.orElse("")) > 0) {
                first.put(seller.id().sellerId(), seller);
            }
            if (first.size() > limit + 1) {
                first.pollLastEntry();
            }
        });
        Map<Seller.Id, String> accounts = new HashMap<>();
        StripeTransfer.Destination.ROWS.forEach(cut, one -> {
            if (first.containsKey(one.id().sellerId())) {
                accounts.put(one.id(), one.account());
            }
        });
        Set<Seller.Id> closed = new HashSet<>();
        Seller.Closed.ROWS.forEach(cut, one -> closed.add(one.id()));
        return first.values().stream()
                .map(seller -> seller.shown(accounts.getOrDefault(seller.id(), ""), closed.contains(seller.id())))
                .toList();
    }

    @Override
    public Answer join(List<List<Seller.Shown>> parts) {
        List<Seller.Shown> all = parts.stream().flatMap(List::stream).toList();
        Optional<String> next = Pages.next(all, limit, one -> one.id().sellerId());
        return Answer.done(new SellerList(all.stream().limit(limit).toList(), next));
    }
}
