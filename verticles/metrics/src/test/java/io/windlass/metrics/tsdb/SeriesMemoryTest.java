package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.SampleBatch.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeriesMemoryTest {
    private static final int BYTES = 4_000_000;

    @TempDir
    Path directory;

    private final MemoryPool node = new MemoryPool("all parts", BYTES);
    private final MemoryPool lasting = new MemoryPool("data", BYTES);
    private final PartMemory part = new PartMemory(node.part("series", 120_000, BYTES), lasting);
    private final PartMemory neighbour = new PartMemory(node.part("live", 0, BYTES), lasting);
    private long now = 1_700_000_000_000L;
    private SampleStores stores;
    private SampleStore store;

    @BeforeEach
    void open() throws IOException {
        stores = new SampleStores(directory, 1_000_000, () -> now, new SampleRoom(part, () -> true));
        store = stores.of(0);
    }

    @AfterEach
    void close() throws IOException {
        stores.close();
        assertEquals(0, part.pool().used());
        assertEquals(0, part.holdings().count());
    }

    private static IntFunction<Labels> job(String name) {
        return number -> Labels.of(Labels.METRIC, "load", "job", name, "pod", name + number);
    }

    private SampleBatch fill(SampleBatch batch, IntFunction<Labels> labels, int count, double value) {
        now++;
        for (int number = 0; number < count; number++) {
            batch.series(labels.apply(number));
            batch.add(now, value);
        }
        return batch;
    }

    private Outcome add(IntFunction<Labels> labels, int count, double value) {
        return store.add(fill(store.batch(), labels, count, value));
    }

    private double ask(String query) {
        return new Engine(store)
                .instant(query, now, new SampleBudget(1_000_000))
                .series()
                .get(0)
                .value(0);
    }

    @Test
    void onlyNewSeriesOfTheLargestJobAreRefused() {
        int known = add(job("leak"), 8_000, 1).stored();

        assertTrue(part.used() > 0.85 * BYTES && known < 8_000);
        assertTrue(store.cardinality().refusal().contains("job \"leak\" cannot grow"));
        assertEquals(100, add(job("hosts"), 100, 1).stored());
        assertEquals(new Outcome(known, 0, 0, 1), add(job("leak"), known + 1, 1));
        assertEquals(
                1,
                add(any -> Labels.of(Labels.METRIC, "up", "job", "leak"), 1, 1).stored());
    }

    @Test
    void aLeakOfNamesMakesABoundedNumberOfHolders() {
        assertEquals(
                3_000,
                add(number -> Labels.of(Labels.METRIC, "m" + number), 3_000, 1).stored());

        assertEquals(
                2_000,
                IntStream.range(0, 3_000)
                        .mapToObj(number -> store.memory().holderOf(Labels.of(Labels.METRIC, "m" + number)))
                        .distinct()
                        .count());
    }

    @Test
    void endedSeriesAndTheirHoldersLeaveRoundAfterRound() throws IOException {
        long empty = part.pool().used();
        for (int round = 0; round < 20; round++) {
            assertEquals(1_000, add(job("shop" + round), 1_000, 1).stored());
            add(job("shop" + round), 1_000, Series.STALE_MARKER);
            if (round % 10 == 9) {
                store.seal();
                assertEquals(empty, part.pool().used());
            }
        }
        add(job("shop3"), 1_000, 1);

        assertEquals(19_000, store.cardinality().ended());
        assertEquals(21_000, ask("sum(count_over_time(load[1h]))"));
    }

    @Test
    void headsMakeRoomForAnotherSystemAndKnownSeriesGoOn() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            add(job("hosts"), 500, random.nextDouble());
        }
        stores.maintain();
        assertEquals(50_000, store.samplesInMemory());

        neighbour.hold(neighbour.free());
        stores.maintain();

        assertEquals(0, node.free());
        try (Arrival request = stores.room().arrival(0)) {
            request.take(100_000);
            assertEquals(new Outcome(500, 0, 0, 1), store.add(fill(store.batch(request), job("hosts"), 501, 1)));
        }
    }

    @Test
    void aSmallReplicaKeepsAllCopiesWithinItsMemoryAndTakesThemOver() throws IOException {
        for (int round = 0; round < 40; round++) {
            int first = round % 20 * 500;
            store.addCopies(fill(store.batch().exempt(), number -> job("big").apply(first + number), 500, 1), true);
            assertTrue(part.free() > BYTES / 10 && node.free() > -BYTES / 10, node.free() + " bytes");
        }
        store.seal();
        close();
        open();

        assertTrue(part.free() > BYTES / 10);
        assertEquals(20_000, ask("sum(count_over_time(load[1h]))"));
        assertEquals(new Outcome(10_000, 0, 0, 1), add(job("big"), 10_001, 1));
    }

    @Test
    void aPageOfALargerNodeIsStoredWithinTheMemory() throws IOException {
        try (SampleStore large = SampleStore.open(directory.resolve("large"), 1_000_000, () -> now)) {
            large.add(fill(large.batch(), job("big"), 12_000, 1));
            store.catchUp()
                    .merge(
                            new Source(large.catchUp()
                                    .read(0, StorePage.Cursor.FIRST)
                                    .bytes()),
                            false,
                            false);
        }

        assertTrue(node.free() > -BYTES / 10, node.free() + " bytes");
        assertEquals(12_000, ask("count(load)"));
    }
}
