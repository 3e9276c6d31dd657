package io.windlass.features.queue.state;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Fragment;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;

/**
 * Keeps the fragments of a batch in the log, first until its stub follows, and then while its lane has that.
 *
 * @param events the range of its fragments, with their bytes
 * @param stub the sequence of the event with the stub; 0 until then
 * @param end the offset after its messages
 * @param dueAtNanos the end of the wait for the stub
 */
public record LargeBatch(long id, TopicPartition.Id lane, EventRange events, long stub, long end, long dueAtNanos)
        implements TopicRow {
    static final RecordTable<Long, LargeBatch> ROWS = RecordTable.of("large-batches", Long.class, LargeBatch.class);

    /** Whether {@code batch} is a stub for which this lane lacks fragments. */
    public static boolean isIncomplete(Topics state, TopicPartition.Id lane, Batch batch) {
        return batch.isStub()
                && state.largeBatches
                        .find(Fragment.id(batch))
                        .filter(row -> row.stub == 0
                                && row.lane.equals(lane)
                                && row.events.bytes() == batch.wholeSize() - Batch.HEAD)
                        .isEmpty();
    }

    /** Gives the fragments of a stub to its lane. Other batches need nothing. */
    public static void attach(Topics state, Batch batch, long offset, Moment moment) {
        if (batch.isStub()) {
            LargeBatch row = state.largeBatches.find(Fragment.id(batch)).orElseThrow();
            state.largeBatches.put(
                    new LargeBatch(row.id, row.lane, row.events, moment.sequence(), offset + batch.offsets(), 0));
        }
    }

    /** Whether its sender has given up, or its messages were deleted or copied by compaction. */
    public boolean isGone(Topics state, Deadlines deadlines) {
        return stub == 0
                ? deadlines.isDue(dueAtNanos)
                : state.lane(lane)
                        .filter(one ->
                                end > one.start() && !state.compactions.of(one).hasReplaced(end, stub))
                        .isEmpty();
    }

    @Override
    public int topicNumber() {
        return lane.topic();
    }
}
