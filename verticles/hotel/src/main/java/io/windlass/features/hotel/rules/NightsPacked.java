package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Hotels;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Single nights moved into blocks, where all later events write theirs. Later drafts also get ids
 * that a restore cannot repeat.
 */
@Message(value = 0x068F, format = 3)
record NightsPacked(PackNights cause) implements HotelEvent {
    @Override
    public void evolve(Hotels state, Moment moment) {
        state.nights.pack(cause.ids(), moment.sequence());
    }

    /** Logs {@code event}, behind the first of these events. A log of format 2 has it alone. */
    static Outcome<Hotels> before(Event<Hotels> event, Hotels state) {
        return state.nights.isPacking()
                ? Outcome.logged(event)
                : new Outcome.Logged<>(List.of(new NightsPacked(new PackNights(List.of())), event), List.of(event));
    }
}
