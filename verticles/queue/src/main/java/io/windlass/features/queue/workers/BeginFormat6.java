package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.Delivered;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Set;

/** Gives a log the rules of format 6. Its event goes before the first one that these rules change. */
@Message(value = 0x0877, format = 6)
public record BeginFormat6(int format) implements FreeingCommand {
    private static final Event<Topics> BEGUN = new Format6Begun(new BeginFormat6(6));

    /** None of them holds its own sequence, which an event before it would shift. */
    private static final Set<Class<?>> CHANGED = Set.of(
            LeaseOffsets.OffsetsLeased.class,
            OpenByKey.OpenedByKey.class,
            EndLeases.LeasesEnded.class,
            ExpireMessages.MessagesExpired.class,
            Delivered.class);

    /** The outcome of another command, behind this one's event if that is due. */
    public static Outcome<Topics> before(Outcome<Topics> outcome, Topics state) {
        return outcome instanceof Outcome.Logged<Topics> logged
                        && CHANGED.contains(logged.events().get(0).getClass())
                        && !state.deliveries.hasFormat6()
                ? logged.preferablyWith(BEGUN)
                : outcome;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.deliveries.hasFormat6() ? UNCHANGED : Outcome.logged(new Format6Begun(this));
    }

    /** From here on, open messages have their own table, and abandoned and expired ones are counted. */
    @Message(value = 0x08F7, format = 6)
    public record Format6Begun(BeginFormat6 cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.deliveries.beginFormat6();
        }
    }
}
