package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Releases the rooms of an expired draft, and removes it a day later. Sent by the node, perhaps
 * more than once.
 */
@Message(value = 0x0607, format = 2)
public record EndDraft(Reservation.Id id) implements HotelCommand {
    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        Optional<Reservation> found = state.reservations.find(id);
        return found.isPresent() && isDue(found.get(), moment.timeNanos())
                ? Outcome.logged(new DraftEnded(this))
                : Outcome.answered(Answer.done());
    }

    private static boolean isDue(Reservation now, long timeNanos) {
        long known = now.status() == Status.EXPIRED ? Hotels.KNOWN_NANOS : 0;
        return (now.status() == Status.DRAFT || now.status() == Status.EXPIRED)
                && now.heldUntilNanos() + known <= timeNanos;
    }
}
