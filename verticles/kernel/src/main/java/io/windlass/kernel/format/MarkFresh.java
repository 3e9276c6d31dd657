package io.windlass.kernel.format;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.split.Fork;

/**
 * Lets a new group route by whole ids. A partition is fresh if this mark is its first event. That never changes, so
 * all nodes find the same, whichever of them founds the group or fails meanwhile.
 *
 * @param isOfAll whether the sender knows all partitions to be fresh
 */
@Message(value = 0x0F08, format = Fork.WHOLE_FORMAT)
public record MarkFresh(boolean isOfAll) implements RecordCommand<Formats>, FreesSpace {
    @Override
    public Outcome<Formats> decide(Formats state, Moment moment) {
        boolean isNew = isOfAll ? state.split().forks().wholeFrom() == 0 : moment.sequence() == 1;
        return isNew ? Outcome.logged(new FreshMarked(this)) : Outcome.answered(Answer.done());
    }

    @Message(value = 0x0F88, format = Fork.WHOLE_FORMAT)
    record FreshMarked(MarkFresh cause) implements RecordEvent<Formats> {
        @Override
        public void evolve(Formats state, Moment moment) {
            state.raise(Math.max(state.inUse(), Fork.WHOLE_FORMAT));
            state.split().forks().markFresh(cause.isOfAll);
        }
    }
}
