package io.windlass.kernel.format;

import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/**
 * The events after this one may have a newer format.
 *
 * @param cause the command
 */
@Message(value = 0x0F82, format = 1)
record FormatRaised(RaiseFormat cause) implements RecordEvent<Formats> {
    @Override
    public void evolve(Formats state, Moment moment) {
        state.raise(cause.format());
    }
}
