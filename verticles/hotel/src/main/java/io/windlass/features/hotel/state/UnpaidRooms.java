package io.windlass.features.hotel.state;

import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.kernel.record.RecordTable;

/** The rooms that an end user holds at a hotel without having paid. */
public record UnpaidRooms(Id id, int rooms) {
    public static final int MAX = 10;

    static final RecordTable<Id, UnpaidRooms> ROWS = RecordTable.of("hotel-unpaid-rooms", Id.class, UnpaidRooms.class);

    /** Names a user at a hotel. */
    public record Id(Hotel.Id hotel, String user) {}

    public static int of(Hotels state, Id id) {
        return state.unpaidRooms.find(id).map(UnpaidRooms::rooms).orElse(0);
    }

    /** Adds the rooms of an unpaid reservation, or takes them off if {@code sign} is -1. Called by events only. */
    public static void count(Hotels state, Reservation one, String user, int sign) {
        if (user.isEmpty() || (one.status() != Status.DRAFT && one.status() != Status.PENDING)) {
            return;
        }
        Id id = new Id(one.id().hotelId(), user);
        int rooms = of(state, id) + sign * one.stay().rooms();
        if (rooms == 0) {
            state.unpaidRooms.remove(id);
        } else {
            state.unpaidRooms.put(new UnpaidRooms(id, rooms));
        }
    }
}
