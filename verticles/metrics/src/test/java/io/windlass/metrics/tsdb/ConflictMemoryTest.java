package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConflictMemoryTest {
    private static final long NOW = 1_700_000_000_000L;

    private static SampleBatch thousand(SampleStore store, int host, double value) {
        SampleBatch batch = store.batch();
        batch.series(Labels.of(Labels.METRIC, "load", "host", "h" + host));
        for (long time = NOW - 1_000; time < NOW; time++) {
            batch.add(time, value);
        }
        return batch;
    }

    @Test
    void winnersBeyondTheirMemoryAreWrittenAtOnce(@TempDir Path directory) throws IOException {
        SampleRoom room = new SampleRoom(PartMemory.alone("series", 8 << 20), () -> true);
        try (SampleStore store = new SampleStore(directory, 100, () -> NOW, room, 0)) {
            for (int host = 0; host < 40; host++) {
                store.add(thousand(store, host, 1));
                store.addCopies(thousand(store, host, 2), true);
                assertTrue(room.conflicts.used() < 2 * room.conflicts.limit());
            }
            store.maintain();

            var sum = new Engine(store).instant("sum(sum_over_time(load[1m]))", NOW, new SampleBudget(1_000_000));
            assertEquals(80_000, sum.series().get(0).value(0));
            assertEquals(0, room.conflicts.used());
        }
    }
}
