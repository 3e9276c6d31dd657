package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Tells the home of spread topics the last change that a log has. Sent by the node, possibly more
 * than once.
 */
@Message(value = 0x081B, format = 3)
public record ConfirmCopies(int log, int number) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.spreads.others().anyMatch(other -> other == log) && number > state.spreads.copiedTo(log)
                ? Outcome.logged(new CopiesConfirmed(this))
                : UNCHANGED;
    }
}
