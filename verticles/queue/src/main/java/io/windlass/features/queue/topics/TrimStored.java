package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * Removes expired messages whose index is in the log, where a worker has found the new start. Sent
 * by the node, possibly more than once.
 *
 * @param start the lane's start when the index was read
 * @param keeping its retention at that time
 */
@Message(value = 0x0817, format = 3)
public record TrimStored(TopicPartition.Id lane, long start, TopicPartition.Keeping keeping, LaneIndex.Expiry expiry)
        implements FreeingCommand {
    /** Reads the index of a lane from its start, on a worker. */
    public static TrimStored of(LaneIndex index, LoggedEvents<Topics> log, long nowNanos) {
        TopicPartition lane = index.lane();
        return new TrimStored(lane.id(), lane.start(), lane.keeping(), index.expiry(new QueueLog(log), nowNanos));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        boolean isUnchanged = state.lane(lane)
                .filter(found -> found.start() == start && found.keeping().equals(keeping))
                .filter(found -> state.compactions.of(found).version() == expiry.version())
                .isPresent();
        return isUnchanged && expiry.first().offset() > start ? Outcome.logged(new StoredTrimmed(this)) : UNCHANGED;
    }
}
