package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.Outcome;

/** The commands of the queue. Numbers 0x0801 to 0x087F, never reused. */
public interface QueueCommand extends RecordCommand<Topics> {
    /** The outcome of a command that finds nothing to do. */
    Outcome<Topics> UNCHANGED = Outcome.answered(Logs.DONE);
}
