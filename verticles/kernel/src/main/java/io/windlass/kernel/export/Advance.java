package io.windlass.kernel.export;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Records that a sink has received all events up to {@code sequence}.
 *
 * @param sink the sink's number, from 1
 * @param sequence the last event received
 */
@Message(value = 0x0F01, format = 1)
public record Advance(@Width(1) int sink, long sequence) implements RecordCommand<Exports>, FreesSpace {
    static final Answer DONE = Answer.done();

    @Override
    public Outcome<Exports> decide(Exports state, Moment moment) {
        return sequence > state.reached(sink) ? Outcome.logged(new Advanced(this)) : Outcome.answered(DONE);
    }
}
