package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordTable;

/**
 * The messages of a busy key that a group has passed over. They are not open but wait in the log, and take no memory.
 *
 * @param from they lie between this offset and {@link Progress#next}
 * @param count their number, or more if some were deleted
 * @param uncounted the last offsets before {@link Progress#next}, which are all in {@code count} until a scan has read
 *     their keys. Format 4 kept no count
 */
public record Backlog(Id id, long from, long count, long uncounted) {
    static final RecordTable<Id, Backlog> ROWS = RecordTable.of("key-backlogs", Id.class, Backlog.class);

    /** Identifies a backlog by the hash of its key. */
    public record Id(Progress.Id progress, long key) {}
}
