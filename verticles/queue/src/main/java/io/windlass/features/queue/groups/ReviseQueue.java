package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Gives a log the rules of format 4. Its event goes before the first other one that the log writes in that format. */
@Message(value = 0x0821, format = 4)
public record ReviseQueue(int format) implements FreeingCommand {
    public static final int FORMAT = 4;

    /** The outcome of another command, behind the revision if that is due. */
    public static Outcome<Topics> before(Outcome<Topics> outcome, Topics state) {
        Event<Topics> revised = new QueueRevised(new ReviseQueue(FORMAT));
        return !state.deliveries.isRevised()
                        && outcome instanceof Outcome.Logged<Topics> logged
                        && logged.fallback().isEmpty()
                        && !logged.events().contains(revised)
                ? new Outcome.Logged<>(logged.behind(revised).events(), logged.events(), logged.answer())
                : outcome;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.deliveries.isRevised() ? UNCHANGED : Outcome.logged(new QueueRevised(this));
    }

    /** Later events of the log follow the rules of format 4. */
    @Message(value = 0x08A1, format = 4)
    public record QueueRevised(ReviseQueue cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.deliveries.nextReceipt();
        }
    }
}
