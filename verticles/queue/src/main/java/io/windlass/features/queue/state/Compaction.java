package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.RecordTable;

/**
 * The progress of compaction in a lane. A pass copies the lane from its start, in chunks, and
 * leaves out each message whose key comes again before the end of its map.
 *
 * <pre>
 *   | copied by the running pass | copied by the finished one | as it was sent |
 *                         running.offset               finished.offset
 * </pre>
 *
 * @param bytes the size of the lane's copied part when the last pass finished
 * @param finishedAtNanos the time of that
 * @param version the sequence of the newest chunk
 */
public record Compaction(
        TopicPartition.Id lane, Pass finished, Pass running, long bytes, long finishedAtNanos, long version)
        implements TopicRow {
    static final RecordTable<TopicPartition.Id, Compaction> ROWS =
            RecordTable.of("compactions", TopicPartition.Id.class, Compaction.class);

    /**
     * A pass over a lane.
     *
     * @param sequence of the event with its first chunk; 0 for no pass
     * @param offset the end of what it has copied
     * @param mappedEnd the end of the messages whose keys it looks for
     * @param tombstoneAtNanos the time since which its oldest tombstone is the only message of its
     *     key
     */
    public record Pass(long sequence, long offset, long mappedEnd, long tombstoneAtNanos) {
        static final Pass NONE = new Pass(0, 0, 0, Long.MAX_VALUE);

        public boolean exists() {
            return sequence > 0;
        }

        private boolean hasReplaced(long end, long logged) {
            return end <= offset && logged < sequence;
        }
    }

    /** Forgets a running pass if retention has removed all that it has copied. */
    Compaction from(long start) {
        return running.offset > start
                ? this
                : new Compaction(lane, finished, Pass.NONE, bytes, finishedAtNanos, version);
    }

    /** The end of the offsets that any pass has copied. */
    public long copiedEnd() {
        return Math.max(finished.offset, running.offset);
    }

    /** The offset at which the next chunk begins. */
    public long cursor(TopicPartition partition) {
        return Math.max(partition.start(), running.offset);
    }

    /** Whether a chunk may follow that has looked for the keys before {@code mappedEnd}. */
    public boolean takes(long mappedEnd) {
        return !running.exists() || mappedEnd <= running.mappedEnd;
    }

    /** The first offset whose key may not have removed all of its earlier messages. */
    public long dirtyStart(TopicPartition partition) {
        return Math.max(cursor(partition), Math.min(finished.offset, finished.mappedEnd));
    }

    /**
     * Whether a pass has copied the offsets before {@code end} of the event at {@code sequence}.
     */
    boolean hasReplaced(long end, long sequence) {
        return finished.hasReplaced(end, sequence) || running.hasReplaced(end, sequence);
    }

    @Override
    public int topicNumber() {
        return lane.topic();
    }
}
