package io.windlass.features.queue.legacy;

import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** A member claimed messages. */
@Message(value = 0x0890, format = 2)
public record Taken(Take cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        for (Portion portion : cause.portions()) {
            Progress before = state.readers.progress(cause.group(), cause.enter(state, portion, moment));
            state.readers.spans.advance(before.taken(portion, span(state, cause, before, portion, moment)));
        }
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("portions", cause.portions().size()));
    }

    /** The span of a portion after this delivery; empty if that acknowledges it. */
    static Optional<Span> span(Topics state, Take take, Progress before, Portion portion, Moment moment) {
        Span old = portion.isNew()
                ? Span.of(portion.from(), portion.to(), false)
                : before.open(portion.from(), portion.deliveries()).orElseThrow();
        int deliveriesMax = state.deliveries.limit(new Topic.Id(take.group().tenant(), portion.topic()));
        return Optional.of(old.between(portion.from(), portion.to())
                        .delivered(moment.timeNanos() + take.visibleNanos(), deliveriesMax))
                .filter(one -> take.visibleNanos() > 0);
    }
}
