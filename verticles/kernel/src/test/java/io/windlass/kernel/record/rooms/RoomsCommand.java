package io.windlass.kernel.record.rooms;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.OnceCommand;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.rooms.Reservation.Status;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands. Numbers 0x7E01 to 0x7E7F, never reused. */
sealed interface RoomsCommand extends RecordCommand<Rooms> {
    /** Sets the number and the price of the rooms of a type. */
    @Message(value = 0x7E01, format = 1)
    record PutRoom(Room room) implements RoomsCommand {
        @Override
        public Outcome<Rooms> decide(Rooms state, Moment moment) {
            return state.rooms.find(room.id()).equals(Optional.of(room))
                    ? Outcome.answered(Answer.done(room))
                    : Outcome.logged(new RoomsEvent.RoomPut(this));
        }
    }

    /** Holds a room for a guest for a limited time. */
    @Message(value = 0x7E02, format = 1)
    record Reserve(
            Reservation.Id reservation,
            Reservation.Stay stay,

            @Property(value = "How long it is kept.", example = "3", max = 30, defaultValue = "3")
            int holdDays)
            implements RoomsCommand, OnceCommand<Rooms> {
        private static final long NANOS_PER_DAY = 86_400_000_000_000L;

        @Override
        public int tenant() {
            return reservation.tenant();
        }

        @Override
        public CommandId id() {
            return reservation.reservationId();
        }

        @Override
        public DecidedIds decidedIds(Rooms state) {
            return state.ids;
        }

        @Override
        public Rejection idTaken() {
            return RoomsRejection.RESERVATION_EXISTS_DIFFERENT;
        }

        @Override
        public Outcome<Rooms> decideFirst(Rooms state, Moment moment) {
            Room.Id id = new Room.Id(tenant(), reservation.hotelId(), stay.roomType());
            Optional<Room> room = state.rooms.find(id);
            if (room.isEmpty()) {
                return Outcome.refused(RoomsRejection.ROOM_NOT_FOUND);
            }
            int count = room.get().count();
            if (stay.nights(reservation).anyMatch(night -> state.taken(night) >= count)) {
                return Outcome.refused(RoomsRejection.SOLD_OUT);
            }
            return Outcome.logged(new RoomsEvent.Reserved(this, room.get().price() * stay.nights()));
        }

        Reservation made(long total, Moment moment) {
            long end = moment.timeNanos() + holdDays * NANOS_PER_DAY;
            return new Reservation(reservation, stay, total, Status.HELD, end);
        }
    }

    /** Releases a room. */
    @Message(value = 0x7E03, format = 1)
    record Cancel(Reservation.Id reservation) implements RoomsCommand {
        @Override
        public boolean isFreeing() {
            return true;
        }

        @Override
        public Outcome<Rooms> decide(Rooms state, Moment moment) {
            Optional<Reservation> found = state.reservations.find(reservation);
            if (found.isEmpty()) {
                return Outcome.refused(RoomsRejection.RESERVATION_NOT_FOUND);
            }
            return found.get().status() == Status.HELD
                    ? Outcome.logged(new RoomsEvent.Cancelled(this))
                    : Outcome.refused(RoomsRejection.RESERVATION_ENDED);
        }
    }

    /** Ends a reservation whose time is over. Sent by the node, and perhaps more than once. */
    @Message(value = 0x7E04, format = 1)
    record Expire(Reservation.Id reservation) implements RoomsCommand {
        @Override
        public Outcome<Rooms> decide(Rooms state, Moment moment) {
            Reservation now = state.reservations.find(reservation).orElseThrow();
            return now.status() == Status.HELD && now.expiresAtNanos() <= moment.timeNanos()
                    ? Outcome.logged(new RoomsEvent.Expired(this))
                    : Outcome.answered(Answer.done(now));
        }
    }
}
