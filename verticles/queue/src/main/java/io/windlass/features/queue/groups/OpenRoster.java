package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.RosterRebalance;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives a group a roster, and with it the rules of format 5. Its event goes before the first one that needs them. */
@Message(value = 0x0856, format = 5)
public record OpenRoster(Group.Id group) implements FreeingCommand {
    /**
     * The outcome that logs {@code events} in a group with a roster.
     *
     * @param inFormat4 logged instead during an upgrade; without any, the command is refused until its end
     */
    static Outcome<Topics> before(
            Group group, List<Event<Topics>> events, List<Event<Topics>> inFormat4, Answer answer) {
        if (group.roster().isPresent()) {
            return new Outcome.Logged<>(events, List.of(), Optional.of(answer));
        }
        List<Event<Topics>> all = new ArrayList<>(events);
        all.add(0, new RosterOpened(new OpenRoster(group.id())));
        return new Outcome.Logged<>(all, inFormat4, Optional.of(answer));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.readers.group(group).roster().isPresent() ? UNCHANGED : Outcome.logged(new RosterOpened(this));
    }

    /** The sessions of a group are no longer logged. */
    @Message(value = 0x08D6, format = 5)
    public record RosterOpened(OpenRoster cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            new RosterRebalance(state, state.readers.group(cause.group), moment).open();
        }
    }
}
