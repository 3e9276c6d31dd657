package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/**
 * A topic was created or changed.
 *
 * @param number identifies the topic in other rows
 */
@Message(value = 0x08B0, format = 3)
public record TopicConfigured(ConfigureTopic cause, int number, Topic.Terms terms, TopicConfig config, boolean isNew)
        implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.spreads.place(topic(), cause.logs());
        state.put(topic(), config);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        ConfiguredTopic shown = ConfiguredTopic.of(topic(), config);
        return isNew ? Answer.created(shown) : Answer.done(shown);
    }

    private Topic topic() {
        return new Topic(cause.change().id(), number, terms);
    }
}
