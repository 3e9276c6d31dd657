package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/**
 * A topic was stored.
 *
 * @param number identifies the topic in other rows
 * @param terms its resulting settings
 * @param isNew whether it was created rather than updated
 */
@Message(value = 0x0881, format = 2)
public record TopicPut(PutTopic cause, int number, Topic.Terms terms, boolean isNew) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.put(topic());
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return isNew ? Answer.created(topic()) : Answer.done(topic());
    }

    private Topic topic() {
        return new Topic(cause.id(), number, terms);
    }
}
