package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.tsdb.SampleBatch.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleRoomTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final double STALE = Double.longBitsToDouble(Series.STALE);

    @TempDir
    Path directory;

    private long now = 20_000 * DAY + DAY / 2;
    private boolean hasDiskRoom = true;
    private MemoryPool pool;
    private SampleStores stores;

    /** Tenant 7 may take a quarter. */
    private SampleStore open(int seriesMax, long bytes) throws IOException {
        if (stores != null) {
            close();
        }
        pool = new MemoryPool("series", bytes, tenant -> tenant == 7 ? 25 : 100);
        PartMemory part = new PartMemory(pool, new MemoryPool("data", bytes, tenant -> tenant == 7 ? 25 : 100));
        stores = new SampleStores(directory, seriesMax, () -> now, new SampleRoom(part, () -> hasDiskRoom));
        return stores.of(1);
    }

    @AfterEach
    void close() throws IOException {
        stores.close();
        assertEquals(0, pool.used());
    }

    private static Labels pod(int number) {
        return Labels.of(Labels.METRIC, "load", "pod", "p" + number);
    }

    private static Outcome add(SampleStore store, int from, int to, long time, double value) {
        SampleBatch batch = store.batch();
        for (int number = from; number < to; number++) {
            batch.series(pod(number));
            batch.add(time, value);
        }
        return store.add(batch);
    }

    private double ask(SampleStore store, String query) {
        List<Series> found =
                new Engine(store).instant(query, now, new SampleBudget(20_000)).series();
        return found.isEmpty() ? 0 : found.get(0).value(0);
    }

    @Test
    void tenantsShareTheMemoryAndEachHasItsLimit() throws IOException {
        SampleStore first = open(1_000_000, 2_000_000);
        int ofSeven = add(stores.of(7), 0, 5_000, now, 1).stored();
        assertTrue(stores.of(7).cardinality().refusal().contains("memory.tenants"));
        int ofFirst = add(first, 0, 5_000, now, 1).stored();

        assertTrue(ofSeven > 100 && ofFirst > 3 * ofSeven, ofSeven + " and " + ofFirst);
        assertTrue(first.cardinality().refusal().contains("metric \"load\" cannot grow"));
        assertTrue(add(stores.of(0), 1, 500, now, 1).refused() > 0);
        SampleBatch own = stores.of(0).ownBatch();
        own.series(pod(0));
        own.add(now, 1);
        assertEquals(1, stores.of(0).add(own).stored());
        assertTrue(pool.free() > 0);

        first.delete(Selectors.parse("load"), Long.MIN_VALUE, Long.MAX_VALUE);
        assertEquals(0, first.bytes());
        assertEquals(10, add(stores.of(0), 500, 510, now, 1).stored());
    }

    @Test
    void samplesGoToFilesWhenTheirMemoryIsUsedUp() throws IOException {
        SampleStore store = open(100, 600_000);
        Random random = new Random(1);
        for (int round = 0; round < 600; round++) {
            assertEquals(100, add(store, 0, 100, ++now, random.nextDouble()).stored());
            assertTrue(pool.free() > 0);
        }
        assertTrue(store.samplesInMemory() < 30_000);
        assertEquals(60_000, ask(store, "sum(count_over_time(load[1h]))"));
    }

    @Test
    void endedSeriesCountAgainstNoLimit() throws IOException {
        SampleStore store = open(10, 2_000_000);
        add(store, 0, 10, now, 1);
        assertEquals(1, add(store, 10, 11, now, 1).refused());

        add(store, 0, 5, ++now, STALE);
        assertEquals(new Outcome(5, 0, 0, 1), add(store, 10, 16, now, 1));
        assertEquals(1, add(store, 0, 1, ++now, 1).refused());

        now += HOUR;
        assertEquals(10, add(store, 20, 30, now, 1).stored());
        assertEquals(15, store.cardinality().ended());
        assertEquals(25, ask(store, "count(count_over_time(load[1d]))"));
    }

    @Test
    void endedSeriesLeaveMemoryAndAreStillRead() throws IOException {
        SampleStore store = open(500, 2_000_000);
        for (int hour = 0; hour < 20; hour++) {
            now += HOUR;
            assertEquals(
                    500, add(store, 500 * hour, 500 * hour + 500, now, hour).stored());
        }
        store = open(500, 2_000_000);
        assertEquals(500, store.cardinality().series());
        now += HOUR;
        store.seal();

        assertTrue(pool.used() < 101_000, pool.used() + " bytes");
        assertEquals(10_000, ask(store, "count(count_over_time(load[2d]))"));
        assertEquals(2, ask(store, "max_over_time(load{pod='p1234'}[2d])"));
        assertEquals(11, ask(store, "count(count_over_time({pod=~'p123.?'}[2d]))"));
    }

    /** Series end, return, are deleted and outlive restarts, against a count of their samples. */
    @Test
    void aSeriesThatReturnsIsTheSameSeries() throws IOException {
        SampleStore store = open(100, 2_000_000);
        Random random = new Random(2);
        Map<Labels, Integer> model = new HashMap<>();
        for (int step = 0; step < 250; step++) {
            int number = random.nextInt(30);
            switch (random.nextInt(12)) {
                case 0 -> store = open(100, 2_000_000);
                case 1 -> {
                    now += random.nextInt(4) * HOUR;
                    store.seal();
                    store.maintain();
                }
                case 2 -> {
                    store.delete(Selectors.parse("{pod='p" + number + "'}"), 0, now);
                    model.remove(pod(number));
                }
                default -> {
                    add(store, number, number + 1, ++now, 1);
                    model.merge(pod(number), 1, Integer::sum);
                }
            }
            assertEquals(
                    model,
                    store.select(List.of(), 0, now, new SampleBudget(9_999)).stream()
                            .collect(Collectors.toMap(Series::labels, Series::size)));
        }
    }

    @Test
    void aStoreBeyondItsLimitsOpensWhole() throws IOException {
        SampleStore store = open(10_000, 100_000_000);
        add(store, 0, 2_000, now, 1);
        store.seal();
        add(store, 1_000, 3_000, ++now, 1);

        store = open(10, 500_000);

        assertEquals(4_000, ask(store, "sum(count_over_time(load[1h]))"));
        assertEquals(new Outcome(1, 0, 0, 1), add(store, 2_999, 3_001, ++now, 1));
    }

    @Test
    void aDiskWithoutRoomRefusesAllButTheNodesOwnSamplesAndDeletion() throws IOException {
        SampleStore store = open(10, 2_000_000);
        add(store, 0, 5, now, 1);
        hasDiskRoom = false;

        assertTrue(assertThrows(NoRoomException.class, () -> add(store, 0, 5, ++now, 1))
                .isOfDisk());
        assertTrue(stores.room().refusal().orElseThrow().contains("disk"));
        SampleBatch own = store.ownBatch();
        own.series(pod(9));
        own.add(now, 1);
        assertEquals(1, store.add(own).stored());
        store.delete(Selectors.parse("load"), 0, now);
        assertEquals(0, store.bytes());

        hasDiskRoom = true;
        assertEquals(Optional.empty(), stores.room().refusal());
        assertEquals(5, add(store, 0, 5, ++now, 1).stored());
    }

    @Test
    void writesResumeWhenBlocksCanBeWrittenAgain() throws IOException {
        SampleStore store = open(100, 600_000);
        Path obstacle = Files.createDirectories(directory.resolve("1/20000-1-1.raw.draft/full"));
        Random random = new Random(3);
        int[] stored = {0};
        NoRoomException refusal = assertThrows(NoRoomException.class, () -> {
            for (int round = 0; round < 1_000; round++) {
                stored[0] += add(store, 0, 100, ++now, random.nextDouble()).stored();
            }
        });
        assertEquals(Optional.of(refusal.getMessage()), stores.room().refusal());

        Files.delete(obstacle);
        assertEquals(100, add(store, 0, 100, ++now, 1).stored());
        assertEquals(Optional.empty(), stores.room().refusal());
        assertEquals(stored[0] + 100, ask(store, "sum(count_over_time(load[1h]))"));
    }

    @Test
    void aLongSeriesIsSealedAndCompactedInPieces() throws IOException {
        SampleStore store = open(9, 20_000_000);
        Random random = new Random(4);
        double sum = 0;
        SampleBatch batch = store.batch();
        batch.series(pod(0));
        for (int i = 0; i < 150_000; i++) {
            double value = random.nextDouble();
            sum += value;
            batch.add(now - 100L * i, value);
        }
        store.add(batch);
        add(store, 1, 2, now, 0);
        store.delete(Selectors.parse("{pod='p1'}"), 0, now);

        Series total = new Engine(store)
                .instant("sum_over_time(load[1d])", now, new SampleBudget(200_000))
                .series()
                .get(0);
        assertEquals(sum, total.value(0), 1e-6);
        assertEquals(0, store.damagedBlocks());
    }

    @Test
    void arrivalsThatDoNotFitAreRefusedForNowOrForGood() throws IOException {
        open(9, 1_000_000);
        try (Arrival first = stores.room().arrival(1);
                Arrival second = stores.room().arrival(2)) {
            first.take(400_000);
            assertFalse(assertThrows(NoRoomException.class, () -> second.take(150_000))
                    .isOfDisk());
            assertThrows(WireException.class, () -> second.take(550_000));
        }
    }
}
