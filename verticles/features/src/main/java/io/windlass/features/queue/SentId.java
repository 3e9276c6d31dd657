package io.windlass.features.queue;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Moment;

/**
 * A {@code message_id} that was used.
 *
 * @param offset of its message, {@link #DELAYED} if it has none yet
 * @param endsAtNanos when it may be used again
 */
record SentId(Id id, int partition, long offset, long endsAtNanos) {
    static final RecordTable<Id, SentId> ROWS = RecordTable.of("sent-ids", Id.class, SentId.class);

    /** In place of an offset: the message is delivered later. */
    static final long DELAYED = -1;

    boolean hasEnded(Moment moment) {
        return endsAtNanos <= moment.timeNanos();
    }

    /** A message id, scoped to its topic. */
    record Id(int topic, Id128 message) {}
}
