package io.windlass.kernel.archive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ArchiveTest {
    private static final String DIRECTORY = "partitions/1";

    private final SimulatedDisk disk = new SimulatedDisk(new Random(1)::nextLong);
    private final Archive archive = new Archive(disk, DIRECTORY, () -> 1L << 40);

    @Test
    void everyRowOfAFileIsFoundAndNothingElse() throws IOException {
        int[] counts = {1, 2, 169, 170, 171, 5_000, 510, 511, 512, 1_022, 1_023, 3};
        long first = 1;
        for (int count : counts) {
            seal(archive, SampleRows.of(first, count));
            first += count;
        }
        for (long number = 1; number < first; number++) {
            assertFound(archive, number, Hashes::mix);
        }
        for (long number = first; number < first + 2_000; number++) {
            assertEquals(Optional.empty(), find(archive, number, Hashes::mix));
        }
    }

    @Test
    void aBurstAfterAQuietTimeGetsOneFilterThatRefusesNewIds() throws IOException {
        long first = 1;
        Filters filters = Filters.NONE;
        for (int count : new int[] {100, 100, 100, 70_000, 70_000, 70_000, 70_000}) {
            filters = seal(archive, SampleRows.of(first, count));
            first += count;
        }
        int doubts = 0;
        for (long number = first; number < first + 100_000; number++) {
            doubts += filters.mayHoldAny(Hashes.mix(number), -1) ? 1 : 0;
        }
        assertTrue(doubts < 5, doubts + " of 100,000 new ids need the disk");
        assertEquals(2, filters.size());
        for (long number = 1; number < first; number += 97) {
            assertFound(archive, number, Hashes::mix);
        }
    }

    /** A client that chooses ids can choose ones whose hashes are equal, or nearly. */
    @Tag("slow")
    @Test
    void rowsAreFoundWhateverTheirHashesAre() throws IOException {
        List<LongUnaryOperator> hashings = List.of(
                number -> 7,
                number -> -1,
                number -> number % 3,
                number -> -number,
                number -> number << 44,
                number -> Hashes.mix(number / 700));
        for (LongUnaryOperator hashing : hashings) {
            Archive tricked = new Archive(new SimulatedDisk(() -> 0), DIRECTORY, () -> 1L << 40);
            seal(tricked, SampleRows.of(1, 1_700, hashing));
            for (long number = 1; number <= 1_700; number++) {
                assertFound(tricked, number, hashing);
            }
            assertEquals(Optional.empty(), find(tricked, 1_701, hashing));
        }
    }

    @Test
    void whatWasNamedIsFoundAgainAfterARestartAndTheRestIsRemoved() throws IOException {
        for (int file = 0; file < 60; file++) {
            seal(archive, SampleRows.of(1 + file * 200L, 200));
        }
        Archive restarted = new Archive(disk, DIRECTORY, () -> 1L << 40);
        List<SealedFileInfo> named = IntStream.range(0, 50)
                .mapToObj(file -> SampleRows.of(1 + file * 200L, 200).holding())
                .toList();
        restarted.open(named);
        restarted.keepOnly(named);
        assertEquals(50, new ArchiveFiles(disk, DIRECTORY).names().size());

        for (long number = 1; number <= 10_000; number++) {
            assertFound(restarted, number, Hashes::mix);
        }
        for (long number = 10_001; number <= 12_000; number++) {
            assertEquals(Optional.empty(), find(restarted, number, Hashes::mix));
        }
    }

    /** No single corrupt byte goes undetected. */
    @Test
    void eachFlippedByteIsFound() throws IOException {
        SampleRows rows = SampleRows.of(1, 600);
        SealedFileInfo holding = rows.holding();
        seal(archive, rows);
        String path = disk.paths().get(0);
        verify(disk, holding);
        for (long offset = 0; offset < holding.bytes(); offset++) {
            disk.flip(path, offset, 1 << offset % 8);
            long block = offset / Block.BYTES * Block.BYTES;
            DamagedArchiveException damaged = assertThrows(DamagedArchiveException.class, () -> verify(disk, holding));
            assertTrue(damaged.getMessage().endsWith("in file " + path + " at offset " + block));
            disk.repair(path);
        }
    }

    @Test
    void aLookupThatMeetsDamageSaysWhere() throws IOException {
        SampleRows rows = SampleRows.of(1, 600);
        seal(archive, rows);
        String path = disk.paths().get(0);
        long offset = Block.offset(rows.holding().firstRows());
        disk.flip(path, offset + 5, 4);
        int found = 0;
        for (long number = 1; number <= 600; number++) {
            try {
                assertFound(archive, number, Hashes::mix);
                found++;
            } catch (DamagedArchiveException damaged) {
                assertTrue(damaged.getMessage().endsWith("in file " + path + " at offset " + offset));
            }
        }
        assertEquals(600 - Block.rows(3), found);
    }

    @Test
    void aFileThatIsTooShortIsFound() throws IOException {
        SampleRows rows = SampleRows.of(1, 600);
        seal(archive, rows);
        String path = disk.paths().get(0);
        byte[] whole = disk.content(path).bytes();
        for (int length = 1; length < whole.length; length += 97) {
            SimulatedDisk other = new SimulatedDisk(() -> 0);
            other.create(path, length).write(0, ByteBuffer.wrap(whole, 0, length));
            assertThrows(DamagedArchiveException.class, () -> verify(other, rows.holding()));
            assertThrows(
                    Exception.class, () -> new Archive(other, DIRECTORY, () -> 1L << 40).open(List.of(rows.holding())));
        }
    }

    /** Power fails at each step: a finished file is intact, and an unfinished one is recognized. */
    @Test
    void aFileThatCountsOutlivesAPowerFailure() throws IOException {
        SampleRows rows = SampleRows.of(1, 2_000);
        for (int seed = 0; seed < 40; seed++) {
            int steps = seed % 8;
            SimulatedDisk failing = new SimulatedDisk(new Random(seed)::nextLong);
            SealedWriter writer = new Archive(failing, DIRECTORY, () -> 1L << 40).writer(rows);
            boolean more = true;
            for (int step = 0; step < steps && more; step++) {
                more = writer.step();
            }
            failing.crash();
            failing.restart();
            Archive after = new Archive(failing, DIRECTORY, () -> 1L << 40);
            if (more) {
                assertThrows(Exception.class, () -> after.open(List.of(rows.holding())));
                seal(after, rows);
            } else {
                after.open(List.of(rows.holding()));
            }
            for (long number = 1; number <= 2_000; number++) {
                assertFound(after, number, Hashes::mix);
            }
        }
    }

    @Test
    void aFileThatFailedIsMadeAgain() throws IOException {
        SampleRows rows = SampleRows.of(1, 100);
        disk.fail(SimulatedDisk.Operation.REPLACE, 1);
        assertThrows(IOException.class, () -> seal(archive, rows));
        disk.full(true);
        assertThrows(IOException.class, () -> seal(archive, rows));
        disk.full(false);
        seal(archive, rows);
        assertFound(archive, 100, Hashes::mix);
    }

    private static void verify(SimulatedDisk disk, SealedFileInfo holding) throws IOException {
        ArchiveFiles files = new ArchiveFiles(disk, DIRECTORY);
        SealedFile.open(holding, new SealedFileCache(disk, files)).verify();
    }

    static Filters seal(Archive archive, RowsToSeal rows) throws IOException {
        SealedWriter writer = archive.writer(rows);
        while (writer.step()) {
            // Each step writes a part of the file.
        }
        while (archive.merge()) {
            // Each step merges a range of hashes.
        }
        return writer.filters();
    }

    private static Optional<long[]> find(Archive in, long number, LongUnaryOperator hashing) throws IOException {
        return in.find(SampleRows.TABLE, hashing.applyAsLong(number), -1, SampleRows.key(number));
    }

    private static void assertFound(Archive in, long number, LongUnaryOperator hashing) throws IOException {
        long[] row = find(in, number, hashing).orElseThrow();
        assertArrayEquals(new long[] {number, ~number, SampleRows.value(number)}, row);
    }
}
