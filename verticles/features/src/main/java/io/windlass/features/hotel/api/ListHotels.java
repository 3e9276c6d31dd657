package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.HotelTerms;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Lists the hotels of a tenant by id. They have no index, so a worker reads them. */
record ListHotels(
        @Tenant int tenant,
        @Property(value = "The start of the ids.", example = "h") Optional<String> prefix,
        @Pages.Limit int limit,
        @Pages.Cursor Optional<String> cursor)
        implements Survey<List<Hotel.Told>> {
    /** A page of hotels. */
    record HotelList(
            @Property("The hotels, by id.") List<Hotel.Told> hotels,
            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    static Endpoint<Hotels> endpoint() {
        String path = "/v1/hotels";
        RecordRequest<ListHotels> form =
                RecordRequest.of(ListHotels.class, Endpoint.Method.GET, path);
        return new Endpoint<>(
                612,
                Endpoint.Method.GET,
                path,
                Endpoint.Scope.READ,
                "Lists the hotels",
                form.fields(),
                Optional.empty(),
                new Verb.Scan<>(RecordEndpoint.result(HotelList.class), form::read));
    }

    @Override
    public List<Hotel.Told> part(Cut cut, Moment moment) {
        TreeMap<String, Hotel.Told> first = new TreeMap<>();
        HotelTerms.forEachHotel(
                cut,
                hotel -> {
                    String id = hotel.id().hotelId();
                    if (hotel.id().tenant() == tenant
                            && id.startsWith(prefix.orElse(""))
                            && id.compareTo(cursor.orElse("")) > 0) {
                        first.put(id, hotel.told());
                    }
                    if (first.size() > limit + 1) {
                        first.pollLastEntry();
                    }
                });
        return List.copyOf(first.values());
    }

    @Override
    public Answer join(List<List<Hotel.Told>> parts) {
        Function<Hotel.Told, String> id = one -> one.id().hotelId();
        List<Hotel.Told> all =
                parts.stream().flatMap(List::stream).sorted(Comparator.comparing(id)).toList();
        return Answer.done(
                new HotelList(all.stream().limit(limit).toList(), Pages.next(all, limit, id)));
    }
}
