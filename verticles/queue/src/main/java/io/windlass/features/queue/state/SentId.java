package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;

/**
 * A {@code message_id} of a delayed message, or one from before format 3; see {@link UsedId}.
 *
 * @param offset of its message, {@link #DELAYED} if it has none yet
 * @param endsAtNanos when it may be used again
 * @param content see {@link UsedId}
 */
public record SentId(
        Id id,
        int partition,
        long offset,
        long endsAtNanos,
        @Since(4) int content) implements TopicRow {
    static final RecordTable<Id, SentId> ROWS = RecordTable.of("sent-ids", Id.class, SentId.class);

    /** In place of an offset: the message is delivered later. */
    public static final long DELAYED = -1;

    public boolean hasEnded(Moment moment) {
        return endsAtNanos <= moment.timeNanos();
    }

    /** A message id, scoped to its topic. */
    public record Id(int topic, Id128 message) {}

    @Override
    public int topicNumber() {
        return id.topic();
    }
}
