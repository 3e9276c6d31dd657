package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the reservations of a tenant whose money is due and not on its way. */
record ListStuckRefunds(
        @Tenant int tenant,

        @Property(value = "The page size.", example = "100", min = 1, max = 1_000, defaultValue = "1000")
        int limit,

        @Pages.Cursor Optional<String> cursor)
        implements Plan<Hotels> {

    static final Endpoint<Hotels> ENDPOINT = RecordEndpoint.get(
                    626,
                    "/v1/reservations/stuck",
                    Endpoint.Scope.READ,
                    "Lists the reservations whose refund or payment is overdue")
            .reads(ListStuckRefunds.class, StuckReservations.class, (list, request) -> list);

    /** A page of the list. */
    record StuckReservations(
            @Property("The reservations, by id.") List<Booking> reservations,
            @Pages.Next Optional<String> nextCursor,

            @Since(6) @Property("The hotels whose account is negative, by id.")
            List<OverdrawnHotels.Overdrawn> accounts)
            implements RecordDocument {}

    @Override
    public Step<Hotels, Answer> begin(int partitions) {
        return Plan.readAll(partitions, new LookAfter(tenant, limit + 1, cursor))
                .then(parts -> new OverdrawnHotels(tenant, limit + 1, partitions)
                        .after(cursor)
                        .map(hotels -> page(Pages.joined(parts, ListStuckRefunds::id), hotels)));
    }

    /** Reservations and hotels share one order, by id. */
    private Answer page(List<Booking> stays, List<OverdrawnHotels.Overdrawn> hotels) {
        List<String> ids = Stream.concat(
                        stays.stream().map(ListStuckRefunds::id),
                        hotels.stream().map(one -> one.id().hotelId()))
                .sorted()
                .toList();
        Optional<String> last = Pages.next(ids, limit, id -> id);
        Predicate<String> isListed = id -> last.isEmpty() || id.compareTo(last.get()) <= 0;
        return Answer.done(new StuckReservations(
                stays.stream().filter(one -> isListed.test(id(one))).toList(),
                last,
                hotels.stream().filter(one -> isListed.test(one.id().hotelId())).toList()));
    }

    private static String id(Booking booking) {
        return booking.id().reservationId();
    }

    private record LookAfter(int tenant, int count, Optional<String> cursor)
            implements RowLookup<Hotels, List<Booking>> {
        @Override
        public List<Booking> read(Hotels committed, Moment now) {
            return committed
                    .agenda
                    .stuck(tenant, cursor, count)
                    .map(id -> Booking.of(committed.reservations.get(id), committed))
                    .toList();
        }
    }
}
