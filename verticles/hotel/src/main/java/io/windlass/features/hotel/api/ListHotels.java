package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.ListTotals;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** Lists the hotels of a tenant by id. */
record ListHotels(
        @Tenant int tenant,

        @Property(value = "The start of the ids.", example = "h")
        Optional<String> prefix,

        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements Plan<Hotels>, RowLookup<Hotels, List<Hotel.Told>> {
    /** A page of hotels. */
    record HotelList(
            @Property("The hotels, by id.") List<Hotel.Told> hotels,
            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    static Endpoint<Hotels> endpoint() {
        return ListTotals.of(ListSearch.of(
                RecordEndpoint.get(612, "/v1/hotels", Endpoint.Scope.READ, "Lists the hotels")
                        .reads(ListHotels.class, HotelList.class, (list, request) -> list),
                "hotel_id",
                "name"));
    }

    @Override
    public List<Hotel.Told> read(Hotels committed, Moment now) {
        return committed
                .names
                .after(tenant, prefix, cursor)
                .filter(hotel -> committed.hotel(hotel.id()).isPresent())
                .map(Hotel::told)
                .limit(limit + 1L)
                .toList();
    }

    @Override
    public Step<Hotels, Answer> begin(int partitions) {
        return Plan.readAll(partitions, this).map(this::join);
    }

    private Answer join(List<List<Hotel.Told>> parts) {
        List<Hotel.Told> all = Pages.joined(parts, ListHotels::id);
        return Answer.done(new HotelList(all.stream().limit(limit).toList(), Pages.next(all, limit, ListHotels::id)));
    }

    private static String id(Hotel.Told one) {
        return one.id().hotelId();
    }
}
