package io.windlass.metrics.tsdb.block;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MappedLongsTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void valuesOutlastGrowthAndUseTheHeapOnlyWithoutADisk(boolean hasDisk, @TempDir Path directory) {
        AtomicLong heap = new AtomicLong();
        MappedLongs longs = new MappedLongs(hasDisk ? directory : directory.resolve("missing"), heap::addAndGet);
        for (long index = 0; index < 1_200_000; index += 64) {
            longs.set(index, ~index);
        }
        longs.trim(1_200_000);
        for (long index = 0; index < 1_200_000; index += 64) {
            assertEquals(~index, longs.get(index));
            assertEquals(0, longs.get(index + 1));
        }
        assertEquals(hasDisk, heap.get() == 0);

        longs.trim(0);
        assertEquals(0, longs.get(0));
        assertEquals(0, heap.get());
    }
}
