package io.windlass.kernel.format;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Enables a newer format for new events. Sent once every node can read that format; a format is
 * never lowered.
 *
 * @param format the format to write from now on
 */
@Message(value = 0x0F02, format = 1)
public record RaiseFormat(@Width(2) int format) implements RecordCommand<Formats>, FreesSpace {
    static final Answer DONE = Answer.done();

    @Override
    public Outcome<Formats> decide(Formats state, Moment moment) {
        return format > state.inUse() ? Outcome.logged(new FormatRaised(this)) : Outcome.answered(DONE);
    }
}
