package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Voids the receipts and transactional sessions from before a restore. Sent by the node, possibly more than once. */
@Message(value = 0x081F, format = 4)
public record BeginIncarnation(int number) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return number == state.incarnation() ? UNCHANGED : Outcome.logged(new IncarnationBegun(this));
    }

    /** The log goes on in a restored cluster. */
    @Message(value = 0x089F, format = 4)
    public record IncarnationBegun(BeginIncarnation cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.restored(cause.number(), moment.timeNanos());
        }
    }
}
