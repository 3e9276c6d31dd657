package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordTable;

/** The last number allocated for one {@code kind} of object. */
public record Counter(int kind, long value) {
    static final RecordTable<Integer, Counter> ROWS =
            RecordTable.of("queue-counters", Integer.class, Counter.class);

    /** Topics. */
    public static final int TOPICS = 1;

    /** Consumer groups. */
    static final int GROUPS = 2;

    /** Idempotent producers. */
    public static final int PRODUCERS = 3;

    /** Dead letters. */
    static final int DEAD_LETTERS = 5;

    /** Changes of topics and of their partitions. */
    static final int CHANGES = 4;
}
