package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Changes of spread topics have reached a log that is not their home. */
@Message(value = 0x089A, format = 3)
public record TopicsCopied(CopyTopics cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        cause.missing(state)
                .forEach(change -> state.spreads.copy(change, List.of(), cause.home(), cause.log(), cause.logs()));
    }
}
