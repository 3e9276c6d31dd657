package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.ports.memory.Holder;
import java.util.Optional;

/** A command of a consumer group, which holds the rows that it adds. */
public interface GroupCommand extends FreeingCommand {
    Group.Id group();

    @Override
    default Optional<Holder> holder(Topics state) {
        return Optional.of(group().holder());
    }
}
