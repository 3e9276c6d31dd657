package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Counter;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Lets a log store groups beyond the limits of format 4, whose nodes have no rows for them. Its event goes before the
 * first one that needs it, which is therefore refused during an upgrade.
 */
@Message(value = 0x0878, format = 5)
public record AllowLargeGroups(Group.Id first) implements FreeingCommand {
    static final int MEMBERS_ABOVE = 200;
    static final int SUBSCRIPTION_BYTES_ABOVE = 32_768;
    static final int ASSIGNMENT_BYTES_ABOVE = 60_000;

    /** The outcome of a command for a large group. */
    Outcome<Topics> before(Outcome<Topics> outcome, Topics state) {
        return !state.readers.mayBeLarge() && outcome instanceof Outcome.Logged<Topics> logged
                ? new Outcome.Logged<>(logged.events()).behind(new LargeGroupsAllowed(this))
                : outcome;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.readers.mayBeLarge() ? UNCHANGED : Outcome.logged(new LargeGroupsAllowed(this));
    }

    /** Later events of the log may make large groups. */
    @Message(value = 0x08F8, format = 5)
    public record LargeGroupsAllowed(AllowLargeGroups cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.used(Counter.LARGE_GROUPS, 1);
        }
    }
}
