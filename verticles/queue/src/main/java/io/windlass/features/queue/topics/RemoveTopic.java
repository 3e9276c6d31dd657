package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Removes a topic with its messages. */
@Message(value = 0x0802, format = 2)
public record RemoveTopic(Topic.Id id) implements FreeingCommand, Edit<Topics> {
    @Override
    public Optional<Document> edited(Topics state) {
        return ConfiguredTopic.find(state, id).map(Document.class::cast);
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Topic> found = state.topics.find(id);
        return found.isEmpty()
                ? Outcome.refused(QueueRejection.TOPIC_NOT_FOUND)
                : Outcome.logged(new TopicRemoved(this, found.get().terms()));
    }
}
