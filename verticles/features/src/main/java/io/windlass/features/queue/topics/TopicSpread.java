package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A topic was created whose partitions are spread over the logs. */
@Message(value = 0x0899, format = 3)
public record TopicSpread(SpreadTopic cause, int number, Topic.Terms terms) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.spreads.begin(topic(), cause.logs());
        state.put(topic());
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.created(topic());
    }

    private Topic topic() {
        return new Topic(cause.put().id(), number, terms);
    }
}
