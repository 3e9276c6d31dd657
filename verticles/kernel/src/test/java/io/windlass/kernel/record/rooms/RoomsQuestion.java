package io.windlass.kernel.record.rooms;

import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;

/** Questions to committed rows. */
sealed interface RoomsQuestion extends Question<Rooms> {
    /** Asks for a type of room. */
    record ShowRoom(Room.Id room) implements RoomsQuestion {
        @Override
        public Finding<Rooms> ask(Rooms committed, Moment now) {
            return Finding.found(committed.rooms.find(room), RoomsRejection.ROOM_NOT_FOUND);
        }
    }

    /** Asks for a reservation. */
    record ShowReservation(Reservation.Id reservation) implements RoomsQuestion {
        @Override
        public Finding<Rooms> ask(Rooms committed, Moment now) {
            return Finding.found(committed.reservations.find(reservation), RoomsRejection.RESERVATION_NOT_FOUND);
        }
    }
}
