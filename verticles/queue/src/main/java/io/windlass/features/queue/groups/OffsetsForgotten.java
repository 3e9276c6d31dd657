package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** A group is new to some partitions again. */
@Message(value = 0x08B2, format = 3)
public record OffsetsForgotten(ForgetOffsets cause, List<Progress.Id> progress) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        progress.forEach(state.readers::forget);
    }
}
