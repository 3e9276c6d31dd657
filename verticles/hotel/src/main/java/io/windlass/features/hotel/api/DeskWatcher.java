package io.windlass.features.hotel.api;

import io.windlass.features.hotel.state.Arrivals.Guests;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.hotel.state.Stay;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.Watcher;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Streams the changes to a night's reservations. Used on the partition's loop. */
public final class DeskWatcher implements Watcher<Hotels> {
    private final Hotel.Id hotel;
    private final LocalDate date;
    private final Map<Long, Seen> told = new TreeMap<>();
    private long changes = -1;

    public DeskWatcher(Hotel.Id hotel, LocalDate date) {
        this.hotel = hotel;
        this.date = date;
    }

    /** The last message about a reservation, and the number of its type of room. */
    private record Seen(News news, int roomType) {
        boolean isOf(Guests one) {
            return news.status == one.status() && news.rooms == one.rooms() && roomType == one.roomType();
        }
    }

    /** A reservation that a change has moved to other nights. */
    record Moved(
            @Property(value = "Always moved.", example = "moved")
            String op,

            Reservation.Id id) implements RecordDocument {}

    /** The taken rooms of a night. */
    public record Sum(
            @Property(value = "Always night.", example = "night")
            String op,

            @Property(value = "The night.", example = "2027-03-01")
            LocalDate date,

            @Property(value = "The held or paid rooms.", example = "3")
            int rooms)
            implements RecordDocument {}

    /** A reservation that is new or has another state. */
    public record News(
            @Property(value = "Always reservation.", example = "reservation")
            String op,

            Reservation.Id id,
            @Property("The status.") Status status,

            @Property(value = "The type of room.", example = "double")
            String roomType,

            @Property(value = "The number of rooms.", example = "1")
            int rooms,

            @Property(value = "The guest.", example = "Ann Lee")
            String name)
            implements RecordDocument {}

    /** The first call returns all reservations and their total. */
    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<Document> news(Hotels committed) {
        int number = committed.hotels.get(hotel).number();
        if (committed.stays.changes(number) == changes) {
            return List.of();
        }
        List<Guests> guests = committed.stays.in(number, date);
        committed.archive().requireFetched();
        boolean isFirst = changes < 0;
        changes = committed.stays.changes(number);
        List<Document> news = new ArrayList<>();
        int rooms = 0;
        Map<Long, Seen> gone = new TreeMap<>(told);
        told.clear();
        for (Guests one : guests) {
            rooms += one.status().holdsRooms() ? one.rooms() : 0;
            Seen seen = gone.remove(one.number());
            if (seen == null || !seen.isOf(one)) {
                seen = new Seen(news(one.reservation().get()), one.roomType());
                news.add(seen.news);
            }
            told.put(one.number(), seen);
        }
        gone.values().stream()
                .filter(seen -> seen.news.status.holdsRooms())
                .forEach(seen -> news.add(new Moved("moved", seen.news.id)));
        if (isFirst || !news.isEmpty()) {
            news.add(new Sum("night", date, rooms));
        }
        return news;
    }

    private static News news(Reservation one) {
        Stay stay = one.stay();
        return new News(
                "reservation",
                one.id(),
                one.status(),
                stay.roomType(),
                stay.rooms(),
                stay.guest().name());
    }
}
