package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;

/** Reads the settings of a topic. */
public record ShowTopic(Topic.Id id) implements Question<Topics> {
    @Override
    public Finding<Topics> ask(Topics committed, Moment now) {
        return Finding.found(ConfiguredTopic.find(committed, id), QueueRejection.TOPIC_NOT_FOUND);
    }
}
