package io.windlass.kernel.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests time-ordered ids, including those from clients with wrong clocks. */
class TimedIdsTest {
    private static final String DIRECTORY = "partitions/1";
    private static final long NOW = 1_750_000_000_000L;
    private static final long YEAR = 366L * 24 * 60 * 60 * 1_000;
    private static final int FILES = 40;
    private static final int ROWS = 400;
    private static final long FILTER_BYTES = 16L * ROWS;

    private final SimulatedDisk disk = new SimulatedDisk(new Random(1)::nextLong);

    @Test
    void anIdIsFoundWhateverTimeItCarries() throws IOException {
        List<LongUnaryOperator> clocks = List.of(
                number -> NOW + number,
                number -> NOW + number + Hashes.mix(number) % 5_000,
                number -> number % 10 == 0 ? NOW - YEAR + number : NOW + number,
                number -> number % 10 == 0 ? NOW + YEAR + number : NOW + number,
                number -> number % 2 == 0 ? Hashes.mix(-number) >>> 16 : NOW + number,
                number -> number % 7 == 0 ? 0 : NOW - number,
                number -> number < FILES / 2 * ROWS ? NOW + number : NOW - number * YEAR,
                number -> NOW,
                number -> 0,
                number -> Hashes.mix(-number) >>> 16);
        for (LongUnaryOperator clock : clocks) {
            SimulatedDisk own = new SimulatedDisk(() -> 0);
            Archive archive = filled(own, clock);
            assertAllFound(archive, clock);
            Archive restarted = new Archive(own, DIRECTORY, () -> 1L << 40);
            restarted.open(holdings(clock));
            assertAllFound(restarted, clock);
        }
    }

    @Test
    void noFilterIsAskedForNewIdsThatCarryTheirTime() throws IOException {
        Filters filters = filled(disk, number -> NOW + number).filters(SampleRows.TABLE);
        assertTrue(filters.size() <= 1, "filters of other ids: " + filters.size());
        for (long number = 1; number <= FILES * ROWS; number++) {
            assertTrue(filters.mayHoldTimed(Hashes.mix(number), NOW + number), "id " + number);
            assertFalse(filters.mayHoldTimed(Hashes.mix(number), NOW + 2L * FILES * ROWS));
        }
    }

    @Test
    void fullFiltersLeaveMemoryAndStillKnowTheirKeys() throws IOException {
        LongUnaryOperator clock = number -> number % 2 == 0 ? -1 : NOW + number;
        Archive archive = new Archive(disk, DIRECTORY, () -> FILTER_BYTES);
        long most = 0;
        for (int file = 0; file < FILES; file++) {
            ArchiveTest.seal(archive, rows(file, clock));
            most = Math.max(most, archive.filters(SampleRows.TABLE).memoryBytes());
        }
        assertTrue(most < FILTER_BYTES * 3, "bytes of filters in memory: " + most);
        assertTrue(disk.paths().stream().anyMatch(path -> path.endsWith("-0.filter")));
        int asked = archive.filters(SampleRows.TABLE).size();
        assertTrue(asked <= 4, "filters that are asked for each id: " + asked);
        assertAllFound(archive, clock);
        Archive restarted = new Archive(disk, DIRECTORY, () -> FILTER_BYTES);
        restarted.open(holdings(clock));
        assertAllFound(restarted, clock);
    }

    private static Archive filled(SimulatedDisk disk, LongUnaryOperator clock) throws IOException {
        Archive archive = new Archive(disk, DIRECTORY, () -> 1L << 40);
        for (int file = 0; file < FILES; file++) {
            ArchiveTest.seal(archive, rows(file, clock));
        }
        return archive;
    }

    private static SampleRows rows(int file, LongUnaryOperator clock) {
        return SampleRows.timed(1 + (long) file * ROWS, ROWS, clock);
    }

    private static List<SealedFileInfo> holdings(LongUnaryOperator clock) {
        return LongStream.range(0, FILES)
                .mapToObj(file -> rows((int) file, clock).holding())
                .toList();
    }

    private static void assertAllFound(Archive archive, LongUnaryOperator clock) throws IOException {
        Filters filters = archive.filters(SampleRows.TABLE);
        for (long number = 1; number <= FILES * ROWS; number++) {
            long hash = Hashes.mix(number);
            long time = clock.applyAsLong(number);
            boolean isKnown = filters.mayHoldTimed(hash, time);
            for (int filter = 0; filter < filters.size(); filter++) {
                isKnown |= filters.mayHold(filter, hash);
            }
            assertTrue(isKnown, "id " + number);
            if (number % 7 == 0) {
                long[] row = archive.find(SampleRows.TABLE, hash, time, SampleRows.key(number))
                        .orElseThrow();
                assertEquals(SampleRows.value(number), row[2]);
            }
        }
    }
}
