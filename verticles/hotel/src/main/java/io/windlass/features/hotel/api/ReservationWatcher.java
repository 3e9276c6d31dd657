package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Watcher;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;

/** Streams the status of a reservation. Used on the partition's loop. */
final class ReservationWatcher implements Watcher<Hotels> {
    private final Reservation.Id id;
    private Optional<News> told = Optional.empty();

    private ReservationWatcher(Reservation.Id id) {
        this.id = id;
    }

    /** The message to the page. */
    record News(
            @Property(value = "Always reservation.", example = "reservation")
            String op,

            Reservation.Id id,
            @Property("The status.") Reservation.Status status)
            implements RecordDocument {}

    static Endpoint<Hotels> endpoint(String path) {
        return RecordEndpoint.get(625, path, Endpoint.Scope.READ, "Streams the status of a reservation")
                .serves(
                        Reservation.Id.class,
                        form -> new Verb.Watch<>(
                                List.of(RecordEndpoint.result(News.class)),
                                request -> watching(form.read(request), request)));
    }

    private static Read<Verb.Watching<Hotels>> watching(Reservation.Id id, Request request) {
        return DeskQuestion.ShowReservation.of(id, request)
                .then(first -> Read.good(new Verb.Watching<>(first, new ReservationWatcher(id))));
    }

    /** A draft that has expired is forgotten a day later. */
    @Override
    public List<Document> news(Hotels committed) {
        if (told.isPresent() && !committed.reservations.isInMemory(id)) {
            // An archived reservation comes back into memory before it changes.
            return List.of();
        }
        Optional<News> now = committed.reservations.find(id).map(one -> new News("reservation", id, one.status()));
        committed.archive().requireFetched();
        boolean isNew = now.isPresent() && !told.equals(now);
        told = now.or(() -> told);
        return isNew ? List.of(now.get()) : List.of();
    }
}
