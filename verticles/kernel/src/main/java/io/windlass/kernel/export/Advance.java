package io.windlass.kernel.export;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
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
    private static final String REACHED = "reached";

    @Override
    public Outcome<Exports> decide(Exports state, Moment moment) {
        return sequence > state.reached(sink)
                ? Outcome.logged(new Advanced(this))
                : Outcome.answered(Answer.done(out -> out.number(REACHED, state.reached(sink))));
    }

    @Override
    public boolean isContinuation() {
        return true;
    }

    /** The position of the sink, from the answer to a command that has not moved it. */
    public static long reached(Answer answer) {
        return AnswerNumbers.of(answer, REACHED);
    }
}
