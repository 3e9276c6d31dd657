package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Night;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Moves single nights into blocks. Sent by the node, perhaps more than once. */
@Message(value = 0x0610, format = 3)
public record PackNights(List<Night.Id> ids) implements HotelCommand {
    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        return !state.nights.isPacking() || ids.stream().anyMatch(state.nights::isSingle)
                ? Outcome.logged(new NightsPacked(this))
                : Outcome.answered(Answer.done());
    }
}
