package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordTable;

/** The last number allocated for one {@code kind} of object. */
public record Counter(int kind, long value) {
    static final RecordTable<Integer, Counter> ROWS = RecordTable.of("queue-counters", Integer.class, Counter.class);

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

    /** The number of founded logs, once this log is the home of a spread topic or knows of added logs. */
    static final int LOGS = 6;

    /** The index of this log, likewise. */
    static final int LOG_INDEX = 7;

    /** The entries of {@link Spreads.Change}. */
    static final int SPREAD_CHANGES = 8;

    /** The last of these that every log has copied. */
    static final int SPREAD_CHANGES_COPIED = 9;

    /** Spread topics that came or went in this log. */
    static final int SPREAD_NAMES = 10;

    /** The incarnation of the cluster, once it has been restored. */
    static final int INCARNATION = 11;

    /** The time at which that began, in nanoseconds since 1970. */
    static final int RESTORED_AT = 12;

    /** The polls that have taken messages; 0 until the log has the rules of format 4. */
    static final int RECEIPTS = 13;

    /** The latest {@code deliver_at} of the delayed messages that were appended. */
    static final int DELIVERED_UNTIL = 15;

    /** The latest one of all delayed messages. */
    static final int DELAYED_UNTIL = 17;

    /** The number of logs with the added ones, once this log knows of any. */
    static final int ALL_LOGS = 18;

    /** The newest generation of {@link EvictedBatches}. */
    static final int EVICTION_DAY = 19;

    /** 1 once the log has the rules of format 6. */
    static final int FORMAT_6 = 20;

    /** Less the number of a topic: its own {@link #DELIVERED_UNTIL}. */
    static final int TOPIC_DELIVERED_UNTIL = 0;

    /** Plus the index of a log: the last change that this log has copied from it. */
    static final int COPIED_FROM = 1 << 16;

    /** Plus the index of a log: the last change of this log that it has copied. */
    static final int COPIED_TO = 2 << 16;
}
