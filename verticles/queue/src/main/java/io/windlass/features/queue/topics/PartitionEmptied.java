package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** All messages of a partition were deleted on request, and their index has left memory. */
@Message(value = 0x08B7, format = 5)
public record PartitionEmptied(DeleteMessages cause, long start, Optional<LaneIndex.Expiry> stored)
        implements QueueEvent {
    MessagesDeleted deletion() {
        return new MessagesDeleted(cause, start, stored);
    }

    @Override
    public void evolve(Topics state, Moment moment) {
        deletion().evolve(state, moment);
        state.indexes.shrink(cause.lane(state).orElseThrow());
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return deletion().answer();
    }
}
