package io.windlass.kernel.record.rooms;

import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;

/** The rooms and reservations of one partition. */
final class Rooms {
    static final RowType<DecidedId> IDS = DecidedId.rows("reservation-ids");

    private static final long NEVER = Long.MAX_VALUE;

    final Records<Room.Id, Room> rooms;
    final Records<Room.NightId, Room.Night> nights;
    final Records<Reservation.Id, Reservation> reservations;
    final SortedRecords<Reservation> byExpiry;
    final DecidedIds ids;

    Rooms(TableSource source) {
        this.rooms = Room.ROWS.in(source);
        this.nights = Room.Night.ROWS.in(source);
        this.reservations = Reservation.ROWS.in(source);
        this.byExpiry = reservations.sortedBy(Rooms::end);
        this.ids = new DecidedIds(source, IDS);
    }

    int taken(Room.NightId night) {
        return nights.find(night).map(Room.Night::taken).orElse(0);
    }

    /** Stores a reservation; takes its rooms if it is new, and releases them when it ends. */
    void put(Reservation reservation) {
        int rooms = reservation.status() == Reservation.Status.HELD ? 1 : -1;
        reservation
                .stay()
                .nights(reservation.id())
                .forEach(night -> nights.put(new Room.Night(night, taken(night) + rooms)));
        reservations.put(reservation);
    }

    private static long end(Reservation reservation) {
        return reservation.status() == Reservation.Status.HELD ? reservation.expiresAtNanos() : NEVER;
    }
}
