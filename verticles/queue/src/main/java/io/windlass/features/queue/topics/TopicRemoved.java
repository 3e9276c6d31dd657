package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/**
 * A topic was deleted. Its messages become unreadable at once, and their rows are removed
 * incrementally.
 *
 * @param terms its last settings
 */
@Message(value = 0x0882, format = 2)
public record TopicRemoved(RemoveTopic cause, Topic.Terms terms) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.remove(state.topics.find(cause.id()).orElseThrow());
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(new Topic(cause.id(), 0, terms));
    }
}
