package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Removes a topic with its messages. */
@Message(value = 0x0802, format = 2)
public record RemoveTopic(Topic.Id id) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Topic> found = state.topics.find(id);
        return found.isEmpty()
                ? Outcome.refused(QueueRejection.TOPIC_NOT_FOUND)
                : Outcome.logged(new TopicRemoved(this, found.get().terms()));
    }
}
