package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Counter;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Creates a topic whose partitions are spread over the logs, or changes the settings of any topic.
 */
@Message(value = 0x0819, format = 3)
public record SpreadTopic(PutTopic put, int logs) implements QueueCommand {
    /** The answer while other logs may still take messages for a deleted topic of that name. */
    static final Unavailable STILL_THERE =
            new Unavailable(
                    Unavailable.Reason.REPLICA_BEHIND,
                    "a topic of this name is being deleted: send the same request again");

    @Override
    public boolean isOpening() {
        return true;
    }

    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return put.isFreeing(state, hasReserve);
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        if (state.topics.contains(put.id())) {
            return put.decide(state, moment);
        }
        if (state.spreads.isFull()) {
            return Outcome.answered(PutTopic.LOG_BEHIND);
        }
        return state.spreads.isChanging(put.id())
                ? Outcome.answered(STILL_THERE)
                : Outcome.logged(
                        new TopicSpread(
                                this, state.next(Counter.TOPICS), put.terms(Optional.empty())));
    }
}
