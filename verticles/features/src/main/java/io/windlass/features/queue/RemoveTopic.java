package io.windlass.features.queue;

import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Removes a topic with its messages. */
@Message(value = 0x0802, format = 2)
record RemoveTopic(Topic.Id id) implements QueueCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Topic> found = state.topics.find(id);
        return found.isEmpty()
                ? Outcome.refused(QueueRejection.TOPIC_NOT_FOUND)
                : Outcome.logged(new TopicRemoved(this, found.get().terms()));
    }
}
