package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** A member claimed messages. */
@Message(value = 0x0890, format = 2)
public record Taken(Take cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        Group group = state.readers.group(cause.group());
        for (Portion portion : cause.portions()) {
            TopicPartition lane = portion.find(state, cause.group()).orElseThrow();
            state.keep(lane);
            if (cause.member().isEmpty()) {
                state.readers.retain(cause.group(), lane.id(), moment);
            }
            Progress before = state.readers.progress(group, lane);
            Span old = portion.isNew()
                    ? Span.of(portion.from(), portion.to(), false)
                    : before.open(portion.from(), portion.deliveries()).orElseThrow();
            int deliveriesMax = state.deliveriesMax(new Topic.Id(group.id().tenant(), portion.topic()));
            long visibleAt = moment.timeNanos() + cause.visibleNanos();
            Optional<Span> span = Optional.of(old.between(portion.from(), portion.to()))
                    .map(one -> one.delivered(visibleAt, deliveriesMax))
                    .filter(one -> cause.visibleNanos() > 0);
            state.readers.progress.put(
                    portion.isNew() ? before.given(portion.to(), span) : before.again(portion, span));
        }
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("portions", cause.portions().size()));
    }
}
