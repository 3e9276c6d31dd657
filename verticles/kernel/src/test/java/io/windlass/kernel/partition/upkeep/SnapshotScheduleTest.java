package io.windlass.kernel.partition.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
    @Test
    void aSmallStateIsWrittenBehindHalfAndALargeOneBehindTwiceItsSize() {
        assertEquals(0, SnapshotSchedule.growth(0));
        assertEquals(16L << 20, SnapshotSchedule.growth(32L << 20));
        assertEquals(128L << 20, SnapshotSchedule.growth(64L << 20));
    }

    @Test
    void smallFramesReplaceASnapshotLaterInItsFirstMinute() {
        assertEquals(
                100_000,
                SnapshotSchedule.framesMax(2_000_000, Duration.ofSeconds(59).toNanos()));
        assertEquals(
                10_000,
                SnapshotSchedule.framesMax(2_000_000, Duration.ofSeconds(60).toNanos()));
    }
}
