package io.windlass.features.hotel.state;

import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.archive.ArchivedIndex;
import io.windlass.kernel.record.archive.RecordArchive;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The committed reservations of each hotel by the day of arrival. Used on the partition's loop. */
public final class Arrivals implements RecordFollower<Reservation> {
    private static final int ENTRY_BYTES = 184;

    private final TreeMap<Place, Guests> all = new TreeMap<>();
    private final Map<Integer, Long> changes = new HashMap<>();

    private final Records<Reservation.Id, Reservation> reservations;

    /** The archived reservations of a hotel and a {@link #lengthClass}, by their departure. */
    private final ArchivedIndex<Reservation> archived;

    Arrivals(Records<Reservation.Id, Reservation> reservations, RecordArchive archive) {
        this.reservations = reservations;
        this.archived = archive.index(
                reservations,
                one -> group(
                        one.hotel(),
                        lengthClass(ChronoUnit.DAYS.between(
                                one.stay().checkIn(), one.stay().checkOut()))),
                one -> one.stay().checkOut().toEpochDay());
    }

    /** The order of reservations. */
    private record Place(int hotel, long day, long number) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byHotel = Integer.compare(hotel, other.hotel);
            int byDay = byHotel != 0 ? byHotel : Long.compare(day, other.day);
            return byDay != 0 ? byDay : Long.compare(number, other.number);
        }
    }

    /**
     * A reservation as the index knows it.
     *
     * @param reservation reads all of it
     */
    public record Guests(
            long number,
            Supplier<Reservation> reservation,
            int roomType,
            int rooms,
            LocalDate checkIn,
            LocalDate checkOut,
            Status status) {}

    /** Whether a hotel has reservations in memory. */
    boolean has(int hotel) {
        Place first = all.ceilingKey(new Place(hotel, Long.MIN_VALUE, 0));
        return first != null && first.hotel == hotel;
    }

    /** A counter of the changes to a hotel's reservations. */
    public long changes(int hotel) {
        return changes.getOrDefault(hotel, 0L);
    }

    /** The reservations of a hotel that include {@code night}, in order of arrival. */
    public List<Guests> in(int hotel, LocalDate night) {
        long day = night.toEpochDay();
        List<Guests> found =
                new ArrayList<>(all.subMap(new Place(hotel, day - Stay.NIGHTS_MAX + 1, 0), new Place(hotel, day + 1, 0))
                        .values());
        for (int length = 0; length <= lengthClass(Stay.NIGHTS_MAX); length++) {
            ArchivedIndex.Span span =
                    new ArchivedIndex.Span(group(hotel, length), day + 1, day + (1L << length), false);
            archived.rows(span, Integer.MAX_VALUE).forEach(one -> found.add(guests(one, () -> one)));
        }
        return found.stream()
                .filter(one -> !one.checkIn.isAfter(night) && one.checkOut.isAfter(night))
                .sorted(Comparator.comparing(Guests::checkIn).thenComparingLong(Guests::number))
                .toList();
    }

    /** The reservations in memory that begin on {@code date}. Only finished ones leave memory. */
    public Collection<Guests> arriving(int hotel, LocalDate date) {
        long day = date.toEpochDay();
        return all.subMap(new Place(hotel, day, 0), new Place(hotel, day + 1, 0))
                .values();
    }

    /** The exponent of the next power of two, so that a search reads few stays of other nights. */
    private static int lengthClass(long nights) {
        return Long.SIZE - Long.numberOfLeadingZeros(nights - 1);
    }

    private static long group(int hotel, int lengthClass) {
        return ((long) hotel << Byte.SIZE) | lengthClass;
    }

    @Override
    public void leaves(int row, Reservation record) {
        all.remove(place(record));
    }

    @Override
    public void enters(int row, Reservation record) {
        changes.merge(record.hotel(), 1L, Long::sum);
        all.put(place(record), guests(record, () -> reservations.at(row)));
    }

    private static Guests guests(Reservation one, Supplier<Reservation> whole) {
        Stay stay = one.stay();
        return new Guests(
                one.number(), whole, one.roomType(), stay.rooms(), stay.checkIn(), stay.checkOut(), one.status());
    }

    private static Place place(Reservation record) {
        return new Place(record.hotel(), record.stay().checkIn().toEpochDay(), record.number());
    }

    @Override
    public long memoryBytes() {
        return (long) all.size() * ENTRY_BYTES;
    }
}
