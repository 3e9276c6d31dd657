package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Delayed;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Appends a delayed message to its partition when it is due. Sent by the node, possibly more than
 * once.
 */
@Message(value = 0x0805, format = 2)
public record Deliver(Delayed.Id id) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Delayed> found = state.delayed.find(id);
        if (found.isEmpty() || found.get().deliverAtNanos() > moment.timeNanos()) {
            return UNCHANGED;
        }
        long offset = state.lane(found.get().lane())
                .filter(lane -> !state.schedule.isObsolete(lane.id(), id.sequence()))
                .map(TopicPartition::end)
                .orElse(Delivered.NOWHERE);
        return Outcome.logged(new Delivered(this, offset));
    }
}
