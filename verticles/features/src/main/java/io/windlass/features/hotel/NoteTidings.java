package io.windlass.features.hotel;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Records the result of a webhook delivery. Sent by the node, perhaps more than once. */
@Message(value = 0x060D, format = 2)
record NoteTidings(long sequence, int attempt, boolean isDone) implements HotelCommand {
    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        return state.tidings.awaits(sequence, attempt)
                ? Outcome.logged(new TidingsNoted(this))
                : Outcome.answered(Answer.done(out -> {}));
    }
}
