package io.windlass.server.counters;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;

/** The cost of each operation, and the percentage by which it may rise. A gain lowers its value here. */
enum Cost {
    // Bytes that all threads of a default node allocate for one operation.
    BINARY_TRANSFER_ALLOCATED(410, 15),
    JSON_TRANSFER_ALLOCATED(1_200, 15),
    DESCRIBED_TRANSFER_ALLOCATED(1_350, 15),
    SINGLE_TRANSFER_ALLOCATED(16_500, 15),
    ZINCRBY_ALLOCATED(3_220, 15),
    STREAMED_EVENT_ALLOCATED(790, 15),
    FETCHED_BATCH_ALLOCATED(3_900, 15),

    // The log of a node, without the headers of frames.
    LOCAL_TRANSFER_LOG_BYTES(96, 1),
    SAGA_LOG_BYTES(296, 3),
    PAYMENT_LOG_BYTES(2_500, 3),
    PAYMENT_EVENTS(5, 3),

    // Three simulated nodes together: a frame of one transfer.
    FRAME_MESSAGES(7.53, 5),
    FRAME_WRITES(3, 5),
    FRAME_SYNCS(3, 5),
    SLOW_FOLLOWER_BYTES_READ(0, 15),

    // The same: a transfer between random accounts, from 64 clients.
    ONE_PARTITION_MESSAGES(0.135, 10),
    ONE_PARTITION_WRITES(0.095, 10),
    ONE_PARTITION_SYNCS(0.095, 10),
    TWELVE_PARTITIONS_MESSAGES(3.86, 10),
    TWELVE_PARTITIONS_WRITES(3.78, 10),
    TWELVE_PARTITIONS_SYNCS(1.19, 10),

    // The same: an idle second with 12 partitions. The allocated bytes include the simulator's own.
    IDLE_MESSAGES(552, 10),
    IDLE_WRITES(0, 10),
    IDLE_SYNCS(0, 10),
    IDLE_BYTES_READ(0, 15),
    IDLE_ALLOCATED(1_620_000, 15);

    private final double today;
    private final int marginPercent;

    Cost(double today, int marginPercent) {
        this.today = today;
        this.marginPercent = marginPercent;
    }

    /** Fails above the margin, and below half: then the value guards nothing, or the counter misses the work. */
    void check(double counted) {
        String found = String.format(Locale.ROOT, "Cost.%s is %s, counted %.3f", this, today, counted);
        System.out.println(found);
        assertTrue(counted <= today * (100 + marginPercent) / 100, found + ": over " + marginPercent + "% more");
        assertTrue(counted >= today / 2, found + ": lower it");
    }
}
