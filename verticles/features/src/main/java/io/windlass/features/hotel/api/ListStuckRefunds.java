package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the reservations of a tenant whose guest lacks a refund. */
record ListStuckRefunds(int tenant) implements Plan<Hotels> {
    static final Endpoint<Hotels> ENDPOINT = new Endpoint<>(
            626,
            Endpoint.Method.GET,
            "/v1/reservations/stuck",
            Endpoint.Scope.READ,
            "Lists the reservations whose refund was refused",
            List.of(),
            Optional.empty(),
            new Verb.Ask<>(
                    RecordEndpoint.result(StuckReservations.class),
                    request -> Read.good(new ListStuckRefunds(request.tenant()))));

    private static final int COUNT_MAX = 1_000;

    /** The answer. */
    record StuckReservations(
            @Property("Up to 1,000 reservations.") List<Booking> reservations) implements RecordDocument {}

    @Override
    public Step<Hotels, Answer> begin(int partitions) {
        return Plan.readAll(partitions, new Look(tenant, COUNT_MAX))
                .map(parts ->
                        parts.stream().flatMap(List::stream).limit(COUNT_MAX).toList())
                .map(found -> Answer.done(new StuckReservations(found)));
    }

    private record Look(int tenant, int room) implements RowLookup<Hotels, List<Booking>> {
        @Override
        public List<Booking> read(Hotels committed, Moment now) {
            Stream<Reservation> changed = committed
                    .agenda
                    .stuck(tenant, room)
                    .map(id -> committed.reservations.find(id).orElseThrow());
            return Stream.concat(committed.refused.all(committed), changed)
                    .filter(one -> one.id().tenant() == tenant)
                    .limit(room)
                    .map(one -> Booking.of(one, committed))
                    .toList();
        }
    }
}
