package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Begins the next generation of a topic's message ids. Sent by the node, possibly more than once.
 */
@Message(value = 0x0818, format = 3)
public record TurnIds(Topic.Id topic) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.topics
                        .find(topic)
                        .filter(found -> state.messageIds.needsTurn(found, moment.timeNanos()))
                        .isPresent()
                ? Outcome.logged(new IdsTurned(this))
                : UNCHANGED;
    }
}
