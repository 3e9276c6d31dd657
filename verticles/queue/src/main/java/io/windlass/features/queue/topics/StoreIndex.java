package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Moves the oldest pages of a lane's index from memory into the log. Sent by the node, repeatedly.
 */
@Message(value = 0x0816, format = 3)
public record StoreIndex(TopicPartition.Id lane) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.lane(lane)
                .flatMap(found -> state.indexes.next(found, moment.sequence()))
                .map(made -> Outcome.logged(new IndexStored(this, made)))
                .orElse(UNCHANGED);
    }
}
