package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Orphans;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Removes {@link Orphans}. Sent by the node, possibly more than once. */
@Message(value = 0x0815, format = 3)
public record RemoveOrphans(Orphans orphans) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return orphans.exist(state) ? Outcome.logged(new OrphansRemoved(this)) : UNCHANGED;
    }
}
