package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.disk.FileView;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.block.BlockCheck;
import io.windlass.metrics.tsdb.block.BlockName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DamagedBlockTest {
    private static final long DAY = BlockName.DAY_MILLIS;

    @TempDir
    Path directory;

    private long now = 20_000 * DAY + DAY / 2;
    private Path yesterday;
    private Path aside;

    private SampleStore open() throws IOException {
        return SampleStore.open(directory, 9, () -> now);
    }

    /** Writes two series to the blocks of two days. */
    @BeforeEach
    void fill() throws IOException {
        try (SampleStore store = open()) {
            SampleBatch batch = store.batch();
            for (String host : List.of("a", "b")) {
                batch.series(Labels.of(Labels.METRIC, "load", "host", host));
                batch.add(now - DAY, 1);
                batch.add(now, 2);
            }
            store.add(batch);
            store.seal();
        }
        yesterday = directory.resolve("19999-1-1.raw");
        aside = directory.resolve("19999-1-1.raw.damaged");
    }

    /** Flips a bit; a negative offset counts from the end. */
    private void flip(int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(yesterday);
        bytes[Math.floorMod(offset, bytes.length)] ^= 1;
        Files.write(yesterday, bytes);
    }

    /** The number of samples of each series. */
    private List<String> served(SampleStore store) {
        return store.select(List.of(), 0, now, new SampleBudget(99_999)).stream()
                .map(series -> series.labels().get("host") + series.size())
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, -8, -12, -16, -20})
    void aBlockWithADamagedFrameIsSetAsideAndCountedUntilItIsDeleted(int offset) throws IOException {
        flip(offset);
        open().close();

        try (SampleStore store = open()) {
            assertEquals(List.of("a1", "b1"), served(store));
            assertEquals(1, store.damagedBlocks());
            Files.delete(aside);
            store.maintain();
            assertEquals(0, store.damagedBlocks());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 30})
    void aTruncatedBlockIsSetAside(int length) throws IOException {
        Files.write(yesterday, Arrays.copyOf(Files.readAllBytes(yesterday), length));

        try (SampleStore store = open()) {
            assertEquals(List.of("a1", "b1"), served(store));
        }
        assertEquals(length, Files.size(aside));
    }

    @Test
    void aDamagedSeriesCostsNoOtherInItsBlock() throws IOException {
        flip(12);

        try (SampleStore store = open()) {
            assertEquals(List.of("a1", "b2"), served(store));
            assertEquals(1, store.damagedBlocks());
            store.retention(Retention.RELEASED);
            now += 10 * DAY;
            store.maintain();
            assertEquals(List.of("a1", "b2"), served(store));
            assertEquals(1, store.damagedBlocks());
        }
        assertTrue(Files.exists(aside));
    }

    @Test
    void theSourcesOfADamagedCompactionAreKept() throws IOException {
        Files.write(directory.resolve("19999-1-2.raw"), new byte[64]);

        try (SampleStore store = open()) {
            assertEquals(List.of("a2", "b2"), served(store));
        }
    }

    @Test
    void theCheckFindsAFlipOfAnyByte() throws IOException {
        for (int offset = 0; offset < Files.size(yesterday); offset++) {
            flip(offset);
            assertThrows(
                    CorruptFileException.class,
                    () -> BlockCheck.open(new FileView(directory), "19999-1-1.raw")
                            .finish());
            flip(offset);
        }
        BlockCheck.open(new FileView(directory), "19999-1-1.raw").finish();
    }

    @Test
    void aRunningStoreRepairsItsSeriesFromMemory() throws IOException {
        try (SampleStore store = open()) {
            byte[] series = Files.readAllBytes(directory.resolve("series"));
            series[series.length - 1] ^= 1;
            Files.write(directory.resolve("series"), series);
            store.repair("series");
        }
        try (SampleStore store = open()) {
            assertEquals(List.of("a2", "b2"), served(store));
            assertEquals(List.of(), store.losses());
        }
    }
}
