package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Arrivals.Guests;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListTotals;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Counts the arrivals of each hotel of a tenant, on the day that it is at that hotel. */
record ArrivalsToday(ArrivalsToday.Asked asked, long nowNanos) implements RowLookup<Hotels, List<ArrivalsToday.Count>> {
    record Asked(
            @Tenant int tenant,

            @Property(value = "The start of the hotels' ids.", example = "h")
            Optional<String> prefix,

            @Property(value = "The page size.", example = "100", min = 1, max = 100, defaultValue = "100")
            int limit,

            @Pages.Cursor Optional<String> cursor) {}

    record Counts(
            @Property("The hotels, by id.") List<Count> hotels,
            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    record Count(
            @Property(value = "The hotel.", example = "h1") String hotelId,

            @Property(value = "The date at the hotel.", example = "2027-03-01")
            LocalDate date,

            @Property(value = "The confirmed reservations that check in on this day.", example = "2")
            int arrivals,

            @Property(value = "Those of them that have checked in.", example = "1")
            int checkedIn) {}

    static Endpoint<Hotels> endpoint() {
        return ListTotals.of(
                RecordEndpoint.get(661, "/v1/arrivals", Endpoint.Scope.READ, "Counts today's arrivals of each hotel")
                        .reads(Asked.class, Counts.class, ArrivalsToday::plan),
                "arrivals",
                "checked_in");
    }

    private static Plan<Hotels> plan(Asked asked, Request request) {
        return partitions -> Plan.readAll(partitions, new ArrivalsToday(asked, request.timeNanos()))
                .map(parts -> {
                    List<Count> all = Pages.joined(parts, Count::hotelId);
                    return Answer.done(new Counts(
                            all.stream().limit(asked.limit).toList(), Pages.next(all, asked.limit, Count::hotelId)));
                });
    }

    @Override
    public List<Count> read(Hotels committed, Moment now) {
        return committed
                .names
                .after(asked.tenant, asked.prefix, asked.cursor)
                .flatMap(named -> committed.hotel(named.id()).stream())
                .limit(asked.limit + 1L)
                .map(hotel -> count(committed, hotel))
                .toList();
    }

    private Count count(Hotels committed, Hotel hotel) {
        LocalDate today = hotel.today(nowNanos);
        List<Guests> arriving = committed.stays.arriving(hotel.number(), today).stream()
                .filter(one -> DeskQuestion.isExpected(one, committed))
                .toList();
        long present = arriving.stream()
                .filter(one -> one.status() == Status.CHECKED_IN)
                .count();
        return new Count(hotel.id().hotelId(), today, arriving.size(), (int) present);
    }
}
