package io.windlass.kernel.export;

import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/**
 * A sink has received all events up to a sequence.
 *
 * @param cause the command
 */
@Message(value = 0x0F81, format = 1)
record Advanced(Advance cause) implements RecordEvent<Exports> {
    @Override
    public void evolve(Exports state, Moment moment) {
        state.reach(cause.sink(), cause.sequence());
    }
}
