package io.windlass.features.payment.reports;

import io.windlass.features.payment.queries.ListPayments;
import io.windlass.features.payment.queries.Listing;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntries;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the entries that a tenant has at Stripe. */
public record ListProviderEntries(
        @Tenant int tenant,
        @Property("Only entries with this status.") Optional<ProviderEntry.Status> status,
        ListPayments.Period period,
        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements Listing<ProviderEntry, ProviderEntry.Shown> {
    /** A page of entries. */
    public record ProviderEntryList(
            @Property("The entries, newest first.") List<ProviderEntry.Shown> entries,
            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    @Override
    public Listing.Range<ProviderEntry> range(Payments committed) {
        return period.of(
                committed.entries.byStatus,
                Stream.of(ProviderEntry.Status.values())
                        .filter(one -> status.orElse(one) == one)
                        .map(one -> ProviderEntries.group(tenant, one))
                        .toList());
    }

    @Override
    public Optional<ProviderEntry> find(Payments committed, String id) {
        return committed.entries.all.find(new ProviderEntry.Id(tenant, id));
    }

    @Override
    public String id(ProviderEntry row) {
        return row.id().entryId();
    }

    @Override
    public List<ProviderEntry.Shown> items(Payments committed, ProviderEntry row) {
        return List.of(row.shown());
    }

    @Override
    public Document page(List<ProviderEntry.Shown> items, Optional<String> nextCursor) {
        return new ProviderEntryList(items, nextCursor);
    }
}
