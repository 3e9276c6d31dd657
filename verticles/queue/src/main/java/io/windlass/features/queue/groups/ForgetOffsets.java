package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;

/** Deletes the committed offsets of a group in some partitions. */
@Message(value = 0x0832, format = 3)
public record ForgetOffsets(Group.Id group, List<Broker.NamedPartition> lanes) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        List<Progress.Id> known = lanes.stream()
                .distinct()
                .flatMap(lane -> state.lane(group.tenant(), lane).stream())
                .map(lane -> Progress.Id.of(group, lane.id()))
                .filter(state.readers.progress::contains)
                .toList();
        return known.isEmpty() ? UNCHANGED : Outcome.logged(new OffsetsForgotten(this, known));
    }
}
