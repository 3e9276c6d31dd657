package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** A group's offsets were committed or reset. */
@Message(value = 0x088C, format = 2)
public record OffsetsSet(SetOffsets cause, List<Progress> progress) implements QueueEvent {
    /** The answer to clients of HTTP. */
    public static final Result RESULT = Result.of(Result.Member.of(
            "offsets",
            Shapes.list(Result.of(
                    Result.Member.of("topic", Shapes.text("orders")),
                    Result.Member.of("partition", Shapes.whole(0, 2)),
                    Result.Member.of("offset", Shapes.whole(0, 17))))));

    @Override
    public void evolve(Topics state, Moment moment) {
        ConsumerGroups readers = state.readers;
        Group group = readers.group(cause.group());
        if (cause.generation() == SetOffsets.ACCEPTED) {
            progress.forEach(one -> readers.retain(cause.group(), one.id().lane(), moment));
        } else if (group.size() == 0) {
            readers.put(group.with(group.state().empty(moment.timeNanos())));
        }
        progress.forEach(readers::reset);
        progress.forEach(one -> state.transactions.supersede(one.id()));
    }
}
