package io.windlass.kernel.record.rooms;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.rooms.Reservation.Status;
import io.windlass.kernel.rule.Moment;

/** The events. Numbers 0x7E81 to 0x7EFF, never reused. */
sealed interface RoomsEvent extends RecordEvent<Rooms> {
    /** The number and the price of a type of room were set. */
    @Message(value = 0x7E81, format = 1)
    record RoomPut(RoomsCommand.PutRoom cause) implements RoomsEvent {
        @Override
        public void evolve(Rooms state, Moment moment) {
            state.rooms.put(cause.room());
        }

        @Override
        public Answer answer(Rooms state, Moment moment) {
            return Answer.done(cause.room());
        }
    }

    /** A room was reserved for a guest. */
    @Message(value = 0x7E82, format = 1)
    record Reserved(RoomsCommand.Reserve cause, long total) implements RoomsEvent {
        @Override
        public void evolve(Rooms state, Moment moment) {
            state.ids.add(cause, moment);
            state.put(cause.made(total, moment));
        }

        @Override
        public Answer answer(Rooms state, Moment moment) {
            return Answer.created(cause.made(total, moment));
        }
    }

    /** A reservation was cancelled. */
    @Message(value = 0x7E83, format = 1)
    record Cancelled(RoomsCommand.Cancel cause) implements RoomsEvent {
        @Override
        public void evolve(Rooms state, Moment moment) {
            end(state, cause.reservation(), Status.CANCELLED);
        }

        @Override
        public Answer answer(Rooms state, Moment moment) {
            return Answer.done(state.reservations.find(cause.reservation()).orElseThrow());
        }
    }

    /** A reservation expired. */
    @Message(value = 0x7E84, format = 1)
    record Expired(RoomsCommand.Expire cause) implements RoomsEvent {
        @Override
        public void evolve(Rooms state, Moment moment) {
            end(state, cause.reservation(), Status.EXPIRED);
        }

        @Override
        public Answer answer(Rooms state, Moment moment) {
            return Answer.done(state.reservations.find(cause.reservation()).orElseThrow());
        }
    }

    private static void end(Rooms state, Reservation.Id id, Status status) {
        state.put(state.reservations.find(id).orElseThrow().with(status));
    }
}
