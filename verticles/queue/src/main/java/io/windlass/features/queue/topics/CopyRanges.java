package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Spreads;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Range;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Like {@code copy}, for topics that use added logs. Sent by the node, possibly more than once.
 *
 * @param ranges those of each change
 */
@Message(value = 0x082A, format = 4)
public record CopyRanges(CopyTopics copy, List<List<Range>> ranges) implements FreeingCommand {

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return copy.decide(new RangesCopied(this), state, moment);
    }

    /** Changes of topics with ranges have reached a log that is not their home. */
    @Message(value = 0x08AA, format = 4)
    public record RangesCopied(CopyRanges cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            CopyTopics copy = cause.copy;
            for (Spreads.Change change : copy.missing(state)) {
                state.spreads.copy(
                        change, cause.ranges.get(copy.changes().indexOf(change)), copy.home(), copy.log(), copy.logs());
            }
        }
    }
}
