package io.windlass.features.queue.state.topic;

import io.windlass.kernel.record.RecordTable;

/**
 * One partition of a topic: its offset range and its index pages. There is no row before the first
 * message.
 *
 * @param firstPage the number of its oldest page in memory
 * @param lastPage the number of its newest one
 * @param start the oldest offset that is kept
 * @param end the offset that the next message gets
 * @param bytes the size of the messages that are kept
 * @param keeping the retention limits
 * @param dueAtNanos when the oldest batch expires; 0 for immediately
 */
public record TopicPartition(
        Id id, long firstPage, long lastPage, long start, long end, long bytes, Keeping keeping, long dueAtNanos)
        implements TopicRow {
    public static final RecordTable<Id, TopicPartition> ROWS = RecordTable.of("lanes", Id.class, TopicPartition.class);

    private static final long NEVER = Long.MAX_VALUE;

    /** Identifies a partition of a topic. */
    public record Id(int topic, int partition) {}

    /**
     * The retention limits.
     *
     * @param isDeleted whether the topic is gone, and nothing is kept
     */
    public record Keeping(long nanos, long bytes, boolean isDeleted) {

        public Keeping deleted() {
            return new Keeping(0, 0, true);
        }
    }

    /** Creates an empty lane. */
    public static TopicPartition empty(Topic topic, int partition, Keeping keeping) {
        return new TopicPartition(new Id(topic.number(), partition), 0, 0, 0, 0, 0, keeping, NEVER);
    }

    /** The number of pages in memory before the newest one. */
    public long fullPages() {
        return lastPage - firstPage;
    }

    public boolean isEmpty() {
        return start == end;
    }

    /** Returns a copy with a batch of {@code count} messages appended. */
    public TopicPartition appended(long page, long count, BatchLocation place) {
        TopicPartition more =
                new TopicPartition(id, firstPage, page, start, end + count, bytes + place.bytes(), keeping, dueAtNanos);
        return isEmpty() ? more.due(place.timeNanos() + keeping.nanos, place.bytes()) : more.due(dueAtNanos, 0);
    }

    /** Returns a copy that begins at a later page and offset, without {@code gone} bytes. */
    public TopicPartition trimmed(long page, long first, long gone) {
        return new TopicPartition(id, page, lastPage, first, end, bytes - gone, keeping, dueAtNanos);
    }

    /** Returns a copy with other retention limits. */
    public TopicPartition with(Keeping other, BatchLocation oldest) {
        TopicPartition changed = new TopicPartition(id, firstPage, lastPage, start, end, bytes, other, dueAtNanos);
        return changed.due(oldest.timeNanos() + other.nanos, oldest.bytes());
    }

    private TopicPartition due(long timeNanos, int oldestBytes) {
        long due = isEmpty() ? NEVER : isFull(oldestBytes) ? 0 : timeNanos;
        return new TopicPartition(id, firstPage, lastPage, start, end, bytes, keeping, due);
    }

    /**
     * Whether the size limit or a deletion evicts the oldest batch. Size never evicts the only
     * batch.
     */
    private boolean isFull(int oldestBytes) {
        return keeping.isDeleted || (bytes > keeping.bytes && bytes > oldestBytes);
    }

    /** Whether the oldest batch is due for removal. */
    public boolean hasExpired(BatchLocation oldest, long nowNanos) {
        return !isEmpty() && (isFull(oldest.bytes()) || oldest.timeNanos() + keeping.nanos <= nowNanos);
    }

    @Override
    public int topicNumber() {
        return id.topic();
    }
}
