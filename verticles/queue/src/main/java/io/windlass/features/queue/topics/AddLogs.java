package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Tells the founded log {@code index} that the queue has {@code all} logs, which its new topics and partitions use from
 * then on. Sent before each change of a topic, by a node that serves them.
 */
@Message(value = 0x0829, format = 4)
public record AddLogs(int founded, int index, int all) implements FreeingCommand {

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return all > state.spreads.allLogs() ? Outcome.logged(new LogsAdded(this)) : UNCHANGED;
    }

    /** A log knows of added ones. */
    @Message(value = 0x08A9, format = 4)
    public record LogsAdded(AddLogs cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.spreads.gain(cause.founded, cause.index, cause.all);
        }
    }
}
