package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Deletes dead letters on request. Their messages stay in the topic. */
@Message(value = 0x0825, format = 4)
public record DeleteLetters(List<Delivery.Id> ids) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        LettersDeleted event = new LettersDeleted(
                this,
                ids.stream().filter(id -> state.deliveries.dead(id).isPresent()).toList());
        return event.dead.isEmpty() ? Outcome.answered(event.answer(state, moment)) : Outcome.logged(event);
    }

    /** Dead letters were deleted. */
    @Message(value = 0x08A5, format = 4)
    public record LettersDeleted(DeleteLetters cause, List<Delivery.Id> dead) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            dead.forEach(state.deliveries::remove);
        }

        @Override
        public Answer answer(Topics state, Moment moment) {
            return Answer.done(out -> out.number("deleted", dead.size()));
        }
    }
}
