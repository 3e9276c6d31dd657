package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Forgets a large batch that is gone. Sent by the node, possibly more than once. */
@Message(value = 0x0872, format = 4)
public record ForgetFragments(long id) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.largeBatches
                        .find(id)
                        .filter(row -> row.isGone(state, Deadlines.at(moment.timeNanos())))
                        .isPresent()
                ? Outcome.logged(new FragmentsForgotten(this))
                : UNCHANGED;
    }

    /** The log need not keep the fragments of a batch. */
    @Message(value = 0x08F2, format = 4)
    public record FragmentsForgotten(ForgetFragments cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.largeBatches.remove(cause.id);
        }
    }
}
