package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Purge;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * The oldest messages of a partition were deleted on request, or by {@link Trim#asOf}.
 *
 * @param start the first retained offset
 * @param stored what went of the stored part of the index
 */
@Message(value = 0x08B1, format = 3)
public record MessagesDeleted(DeleteMessages cause, long start, Optional<LaneIndex.Expiry> stored)
        implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        TopicPartition lane = cause.lane(state).orElseThrow();
        if (start > lane.start()) {
            state.deleteBefore(lane, start, stored);
        }
        if (cause.isPurge()) {
            state.purges.put(new Purge(lane.id(), moment.sequence()));
        }
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return answer();
    }

    Answer answer() {
        return Answer.done(out -> out.number("start_offset", start));
    }
}
