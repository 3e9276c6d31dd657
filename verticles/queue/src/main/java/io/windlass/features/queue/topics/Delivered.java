package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Delayed;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/**
 * A delayed message became due.
 *
 * @param offset its offset, or {@link #NOWHERE} if its topic was deleted or purged
 */
@Message(value = 0x0885, format = 2)
public record Delivered(Deliver cause, long offset) implements QueueEvent {
    static final long NOWHERE = -1;

    @Override
    public void evolve(Topics state, Moment moment) {
        Delayed message = state.delayed.find(cause.id()).orElseThrow();
        if (offset == NOWHERE) {
            state.delayed.remove(cause.id());
        } else {
            state.delayed.put(message.delivered());
            state.schedule.delivered(message);
            TopicPartition lane = state.lane(message.lane()).orElseThrow();
            Delayed.Id from = cause.id();
            BatchLocation place =
                    new BatchLocation(offset, from.sequence(), from.part(), message.bytes(), moment.timeNanos());
            state.append(lane, place, 1);
            // Its timestamp is the time of delivery that was asked for.
            state.timestamps.add(lane, place, 1, message.deliverAtNanos() / BatchLocation.NANOS_PER_MILLI);
            message.sentId().flatMap(state.sentIds::find).ifPresent(id -> put(state, id));
        }
    }

    private void put(Topics state, SentId id) {
        state.sentIds.put(new SentId(id.id(), id.partition(), offset, id.endsAtNanos(), id.content()));
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("offset", offset));
    }
}
