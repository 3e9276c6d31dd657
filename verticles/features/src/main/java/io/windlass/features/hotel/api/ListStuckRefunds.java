package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the reservations of a tenant whose guest lacks a refund. Used once. */
final class ListStuckRefunds implements Verb.Gathering<Hotels> {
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

    private final int tenant;
    private final List<Booking> found = new ArrayList<>();

    private ListStuckRefunds(int tenant) {
        this.tenant = tenant;
    }

    /** The answer. */
    record StuckReservations(
            @Property("Up to 1,000 reservations.") List<Booking> reservations) implements RecordDocument {}

    @Override
    public BoundLookup<Hotels> question(int index) {
        return new Look(tenant, COUNT_MAX - found.size()).into(found::addAll);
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

    @Override
    public Optional<Answer> answer() {
        return Optional.of(Answer.done(new StuckReservations(List.copyOf(found))));
    }
}
