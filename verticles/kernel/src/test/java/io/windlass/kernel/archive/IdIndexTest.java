package io.windlass.kernel.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The index costs the same at any size, and never denies a stored id. */
class IdIndexTest {
    private static final long NOW = 1_750_000_000_000L;

    private final List<SealedFileInfo> named = new ArrayList<>();
    private SimulatedDisk disk = new SimulatedDisk(new Random(1)::nextLong);
    private MeteredArchiveDisk meter = new MeteredArchiveDisk(disk);
    private Archive archive = newArchive();
    private LongUnaryOperator clock = number -> -1;

    @Test
    void aHundredTimesTheHistoryCostsAtMostTwice() throws IOException {
        int probed = seal(64, 20);
        long read = restart();
        int probedLater = seal(6_400 - 64, 20);
        long written = meter.indexBytesWritten / rows();
        long readLater = restart();
        String counts = "filters " + probed + " -> " + probedLater + ", bytes of a start " + read + " -> " + readLater
                + ", bytes written for an id " + written;
        System.out.println(counts);
        assertTrue(probedLater <= 4 && probedLater <= 2 * probed, counts);
        assertTrue(readLater <= read * 1.01, counts);
        assertTrue(written <= 240, counts);
        for (long number = 1; number <= rows(); number += 101) {
            meter.sealedFilesRead.clear();
            assertKnown(number);
            assertTrue(meter.sealedFilesRead.size() <= (number < rows() * 0.99 ? 1 : ArchivedTable.RECENT_FILES));
        }
        assertTrue(indexFiles().size() < 12, "replaced runs are deleted");
    }

    @Test
    void idsInTheOrderOfTimeAreNotMerged() throws IOException {
        clock = number -> NOW + number;
        assertEquals(0, seal(200, 32));
        assertTrue(meter.indexBytesWritten <= 4 * rows());
    }

    @Test
    void idsThatAllCarryOneTimeAreMerged() throws IOException {
        clock = number -> NOW;
        seal(400, 20);
        assertTrue(indexFiles().size() < 12);
        assertAllKnown(1);
    }

    @Test
    void aFilterOfSeveralFilesKnowsItsIdsAndFewOthers() throws IOException {
        seal(3, 70_000);
        seal(15, 1_000);
        assertTrue(indexFiles().stream().anyMatch(path -> path.endsWith("-1.filter")));
        restart();
        assertAllKnown(37);
        assertTrue(falsePositives() < 10);
    }

    @Test
    void aFlippedBitInTheIndexHidesNoId() throws IOException {
        seal(50, 2);
        for (String path :
                indexFiles().stream().filter(one -> !one.contains("manifest")).toList()) {
            for (int at = 0; at < 64; at++) {
                disk.flip(path, at, 1 << at % 8);
                restart();
                assertAllKnown(1);
                disk.repair(path);
            }
        }
    }

    @Test
    void aDamagedRunIsRebuilt() throws IOException {
        seal(51, 20);
        for (String suffix : List.of("-0.filter", "-entries.filter", "-manifest.filter")) {
            indexFiles().stream().filter(path -> path.endsWith(suffix)).forEach(path -> disk.flip(path, 9, 1));
            restart();
            assertAllKnown(1);
            seal(3, 20);
            assertEquals(Set.of(), disk.damaged());
        }
    }

    @Test
    void anOlderSnapshotUsesTheRunsOfANewerOne() throws IOException {
        seal(66, 20);
        named.subList(60, 66).clear();
        assertTrue(restart() < Block.BYTES);
        seal(80, 23);
        assertAllKnown(1);
    }

    @Test
    void theIndexOfOtherFilesIsNotUsed() throws IOException {
        seal(40, 20);
        Map<String, byte[]> old = new TreeMap<>();
        indexFiles().forEach(path -> old.put(path, disk.content(path).bytes()));
        named.clear();
        restart();
        seal(40, 21);
        for (Map.Entry<String, byte[]> file : old.entrySet()) {
            disk.replace(file.getKey(), file.getValue());
        }
        restart();
        assertAllKnown(1);
    }

    @Test
    void filesThatAReplayRewritesWithATimeRangeAreIndexedAgain() throws IOException {
        seal(20, 20);
        List<SealedFileInfo> all = List.copyOf(named);
        named.subList(1, 20).clear();
        archive.open(named);
        clock = number -> NOW + number;
        seal(4, 20);
        named.addAll(all.subList(5, 20));
        restart();
        clock = number -> number <= 100 ? NOW + number : -1;
        seal(40, 20);
        assertAllKnown(1);
    }

    @Test
    void aStartWithoutIndexNeedsNoFreeSpace() throws IOException {
        seal(70, 20);
        indexFiles().forEach(disk::lose);
        disk.space(SimulatedDisk.Space.EXHAUSTED);
        restart();
        assertAllKnown(1);
        disk.full(false);
        assertTrue(seal(1, 20) <= 4);
        assertAllKnown(1);
    }

    @Test
    void theStartAfterALookupHasMetDamageFindsItToo() throws IOException {
        seal(40, 20);
        disk.flip(disk.paths().get(0), Block.BYTES, 1);
        restart();
        assertThrows(DamagedArchiveException.class, () -> assertKnown(1));
        assertThrows(DamagedArchiveException.class, this::restart);
    }

    @Test
    void expiredRowsLeaveTheIndex() throws IOException {
        seal(51, 20);
        SealedThinning thinning = archive.thinning(named, 0, Set.of(7L, 500L));
        while (thinning.step()) {
            assertKnown(500);
        }
        restart();
        Filters before = archive.filters(SampleRows.TABLE);
        seal(1, 20);
        assertTrue(before.mayHoldAny(Hashes.mix(8), -1)
                && !archive.filters(SampleRows.TABLE).mayHoldAny(Hashes.mix(8), -1));
        assertKnown(7);
        assertKnown(500);
    }

    @Test
    void noSequenceOfFaultsHidesAnId() throws IOException {
        for (int seed = 0; seed < 12; seed++) {
            Random random = new Random(seed);
            long pace = seed % 2;
            clock = number -> number % 3 == 0 || number / 300 % 4 == 0 ? -1 : NOW + number * pace;
            disk = new SimulatedDisk(random::nextLong);
            meter = new MeteredArchiveDisk(disk);
            named.clear();
            restart();
            for (int round = 0; round < 60; round++) {
                workWithFault(random);
                assertAllKnown(13);
            }
            assertAllKnown(1);
        }
    }

    private void workWithFault(Random random) throws IOException {
        int fault = random.nextInt(6);
        disk.beforeStep(what -> {
            if (fault == 0 && what.endsWith(".filter") && random.nextInt(12) == 0) {
                disk.crash();
            }
        });
        disk.fail(SimulatedDisk.Operation.REPLACE, fault == 1 ? 1 + random.nextInt(10) : Integer.MAX_VALUE);
        try {
            for (int left = random.nextInt(20); left > 0; left--) {
                SealedWriter writer = archive.writer(SampleRows.timed(rows() + 1, 1 + random.nextInt(12), clock));
                if (random.nextInt(5) == 0) {
                    archive.merge();
                }
                while (writer.step()) {
                    // Each step writes a part of the file.
                }
                named.add(writer.holding());
            }
        } catch (IOException injected) {
            assertTrue(fault <= 1, injected.toString());
        }
        disk.beforeStep(what -> {});
        List<String> index = indexFiles();
        if (fault == 2) {
            named.subList(Math.max(0, named.size() - random.nextInt(20)), named.size())
                    .clear();
        } else if (fault == 3 && !index.isEmpty()) {
            disk.lose(index.get(random.nextInt(index.size())));
        } else if (fault == 4 && !index.isEmpty()) {
            disk.flip(index.get(random.nextInt(index.size())), random.nextInt(32), 4);
        }
        if (fault != 1 && fault != 5) {
            restart();
        }
    }

    /** Seals files, and returns the most filters that a new id had to probe. */
    private int seal(int files, int count) throws IOException {
        int probed = 0;
        for (int file = 0; file < files; file++) {
            SampleRows rows = SampleRows.timed(rows() + 1, count, clock);
            probed = Math.max(probed, ArchiveTest.seal(archive, rows).size());
            named.add(rows.holding());
        }
        return probed;
    }

    /** Returns the bytes that the start has read. */
    private long restart() throws IOException {
        disk.crash();
        disk.restart();
        meter.bytesRead = 0;
        archive = newArchive();
        archive.open(named);
        archive.keepOnly(named);
        return meter.bytesRead;
    }

    private Archive newArchive() {
        return new Archive(meter, "partitions/1", () -> 1L << 40);
    }

    private long rows() {
        return named.isEmpty() ? 0 : named.get(named.size() - 1).lastSequence();
    }

    private List<String> indexFiles() {
        return disk.paths().stream().filter(path -> path.endsWith(".filter")).toList();
    }

    private long falsePositives() {
        Filters filters = archive.filters(SampleRows.TABLE);
        return IntStream.range(1, 100_000)
                .filter(number -> filters.mayHoldAny(Hashes.mix(-number), -1))
                .count();
    }

    private void assertAllKnown(int stride) throws IOException {
        for (long number = 1; number <= rows(); number += stride) {
            assertKnown(number);
        }
    }

    private void assertKnown(long number) throws IOException {
        long hash = Hashes.mix(number);
        long time = clock.applyAsLong(number);
        assertTrue(archive.filters(SampleRows.TABLE).mayHoldAny(hash, time), "filters deny " + number);
        assertTrue(
                archive.find(SampleRows.TABLE, hash, time, SampleRows.key(number))
                        .isPresent(),
                "not found: " + number);
    }
}
