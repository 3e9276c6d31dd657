package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.SampleBatch.Outcome;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.BlockWriter;
import io.windlass.metrics.tsdb.block.Blocks;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreKeepingTest {
    private static final long DAY = BlockName.DAY_MILLIS;
    private static final List<Matcher> ALL = List.of(Matcher.of(Labels.METRIC, Matcher.Kind.NOT_EQUAL, ""));

    @TempDir
    Path directory;

    private long now = 20_000 * DAY + DAY / 2;

    private SampleStore open(int seriesMax) throws IOException {
        return new SampleStore(directory, seriesMax, () -> now, SampleRoom.unlimited(), 0, Retention.RELEASED);
    }

    private static Labels series(String host) {
        return Labels.of(Labels.METRIC, "load", "host", host);
    }

    private Outcome add(SampleStore store, String host, long time) throws IOException {
        SampleBatch batch = store.batch();
        batch.series(series(host));
        batch.add(time, 1);
        return store.add(batch);
    }

    private List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void samplesWhoseSeriesIsLostAreNeverThoseOfAnother(boolean isSealed) throws IOException {
        try (SampleStore store = open(9)) {
            add(store, "a", now);
            add(store, "b", now);
            if (isSealed) {
                store.seal();
            }
        }
        Files.delete(directory.resolve("series"));

        for (String host : List.of("c", "d", "e")) {
            try (SampleStore store = open(9)) {
                add(store, host, now + 1);
            }
        }

        try (SampleStore store = open(9)) {
            List<Series> found = store.select(ALL, 0, now + 1, new SampleBudget(99));
            assertEquals(3, found.size());
            found.forEach(series -> assertEquals(1, series.size()));
        }
    }

    @Test
    void aDayThatCannotBeWrittenKeepsNoOtherFromItsForm() throws IOException {
        try (SampleStore store = open(9)) {
            add(store, "a", now - DAY);
            add(store, "a", now);
            store.seal();
        }
        Path older = files(".raw").get(0);
        now += 10 * DAY;

        try (SampleStore store = open(9)) {
            Files.createDirectories(directory.resolve("19999-1-1.minute.draft/obstacle"));
            assertThrows(IOException.class, store::maintain);
        }

        assertEquals(List.of(older), files(".raw"));
        assertEquals(1, files(".minute").size());
    }

    @Test
    void samplesOfATenantThatIsSilentAreDeletedToo() throws IOException {
        try (SampleStores stores = new SampleStores(directory, 9, () -> now)) {
            add(stores.of(7), "a", now);
            stores.of(7).seal();
        }
        now += 400 * DAY;

        try (SampleStores stores = new SampleStores(directory, 9, () -> now)) {
            stores.maintain();
        }

        assertEquals(List.of(), files(".raw"));
    }

    @Test
    void blocksThatWouldBeTooLongTogetherAreThinnedOutApart() throws IOException {
        Blocks blocks = Blocks.open(directory);
        long day = BlockName.dayOf(now);
        for (int seal = 1; seal <= 6; seal++) {
            SampleList samples = new SampleList(1);
            samples.add(day * DAY + seal, seal);
            BlockName name = new BlockName(day, seal, seal, Resolution.RAW);
            try (BlockWriter writer = blocks.write(name)) {
                writer.add(1, samples);
                writer.finish();
            }
            blocks.replace(List.of(), List.of(blocks.open(name)));
        }
        long most = 3 * blocks.all().get(0).length() + 9;

        new Compactor(blocks, () -> id -> Downsampling.Kind.OTHER, most)
                .maintain(Retention.RELEASED, now + 10 * DAY, true);

        assertEquals(
                List.of(day + "-1-3.minute", day + "-4-6.minute"),
                blocks.all().stream().map(block -> block.name().toString()).toList());
    }

    @Test
    void theLeastValueOfAMinuteStaysWhenTheSeriesEndsInIt() {
        SampleList samples = new SampleList(0);
        for (int i = 0; i < 50; i++) {
            samples.add(i, i == 20 ? -1 : i * 7 % 10);
        }
        samples.add(50, Double.longBitsToDouble(Series.STALE));

        SampleList kept = new Downsampling(60_000).of(samples, new SampleList(0), Downsampling.Kind.OTHER);

        assertTrue(kept.size() < 30);
        assertTrue(IntStream.range(0, kept.size()).anyMatch(i -> kept.value(i) == -1));
        assertTrue(Series.isStale(kept.value(kept.size() - 1)));
    }

    @Test
    void aSeriesThatWasDeletedComesBackOnlyIfThereIsRoom() throws IOException {
        try (SampleStore store = open(1)) {
            add(store, "a", now);
            SampleBatch batch = store.batch();
            batch.series(series("a"));
            batch.add(now + 1, 1);
            store.delete(ALL, Long.MIN_VALUE, Long.MAX_VALUE);
            add(store, "b", now);

            assertEquals(new Outcome(0, 0, 0, 1), store.add(batch));
            assertTrue(store.cardinality().refusal().contains("load (1)"));
        }
    }

    @Test
    void averagesAndPeaksAreTheSameWhenOnlyHoursAreLeft() throws IOException {
        long end = (BlockName.dayOf(now) + 1) * DAY;
        now = end;
        List<String> queries = List.of(
                "avg_over_time(load[1d])",
                "sum_over_time(load[1d])",
                "count_over_time(load[1d])",
                "max_over_time(load[1d])",
                "min_over_time(load[1d])",
                "avg_over_time(load[1h])",
                "count_over_time(load[3h])");
        try (SampleStore store = open(9)) {
            SampleBatch batch = store.batch();
            batch.series(series("a"));
            for (int i = 0; i < 5_760; i++) {
                batch.add(end - DAY + 1 + i * 15_000L, i % 97 == 0 ? 5_000 + i : i % 7);
            }
            store.add(batch);
            store.seal();
            List<Double> before =
                    queries.stream().map(query -> ask(store, query, end)).toList();

            for (int days : new int[] {10, 40}) {
                now = end + days * DAY;
                store.maintain();
                for (int i = 0; i < queries.size(); i++) {
                    assertEquals(before.get(i), ask(store, queries.get(i), end), 1e-6);
                }
            }
            assertEquals(1, files(".hour").size());
        }
    }

    private static double ask(SampleStore store, String query, long time) {
        return new Engine(store)
                .instant(query, time, new SampleBudget(1_000_000))
                .series()
                .get(0)
                .value(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 20})
    void aDamagedSeriesRecordCostsNoOtherSeries(int offset) throws IOException {
        try (SampleStore store = open(9)) {
            add(store, "a", now);
            add(store, "b", now);
        }
        byte[] bytes = Files.readAllBytes(directory.resolve("series"));
        bytes[offset] ^= 1;
        Files.write(directory.resolve("series"), bytes);

        try (SampleStore store = open(9)) {
            assertEquals(
                    List.of(series("b")),
                    store.select(ALL, 0, now, new SampleBudget(99)).stream()
                            .map(Series::labels)
                            .toList());
        }
    }

    @Test
    void theLogGoesOnAfterItsNextFileCouldNotBeMade() throws IOException {
        try (SampleStore store = open(9)) {
            Path obstacle = Files.createDirectory(directory.resolve("2.head"));
            assertThrows(IOException.class, store::seal);
            Files.delete(obstacle);
            add(store, "a", now);
            store.seal();
        }
        assertEquals(1, files(".raw").size());
    }

    @Test
    void filesOfOtherProgramsAreLeftAlone() throws IOException {
        Files.createFile(directory.resolve("._1.head"));
        try (SampleStore store = open(9)) {
            assertEquals(1, add(store, "a", now).stored());
        }
    }

    @Test
    void longLabelsUseUpTheBudgetUntilTheyAreDeleted() throws IOException {
        String host = "h".repeat(60_000);
        SampleRoom room = new SampleRoom(PartMemory.alone("series", 1_250_000), () -> true);
        try (SampleStore store = new SampleStore(directory, 100, () -> now, room, 0)) {
            for (int i = 0; i < 20; i++) {
                add(store, host + i, now);
            }
            assertEquals(9, store.cardinality().series());
            assertTrue(store.cardinality().refusal().contains("memory"));

            store.delete(ALL, 0, now);
            assertEquals(1, add(store, host, now).stored());
        }
    }

    @Test
    void aDeletedBlockIsNoLongerMapped() throws IOException {
        Path maps = Path.of("/proc/self/maps");
        try (SampleStore store = open(9)) {
            add(store, "a", now);
            store.seal();
            String block = files(".raw").get(0).toString();
            assertTrue(Files.readString(maps).contains(block));

            store.delete(ALL, 0, now);
            assertFalse(Files.readString(maps).contains(block));
        }
    }

    @Test
    void aQueryPaysForItsOwnSamplesAndForItsResult() throws IOException {
        try (SampleStore store = open(9)) {
            for (int i = 0; i < 400; i++) {
                add(store, "a", now - i * 15_000L);
            }
            store.seal();
            Engine engine = new Engine(store);

            assertEquals(
                    1,
                    engine.instant("load", now, new SampleBudget(30)).series().size());
            assertThrows(
                    QueryException.class,
                    () -> engine.range("rate(load[1m])", now, now + 10_000, 1, new SampleBudget(1_000)));
        }
    }

    @Test
    void aBatchHasAGreatestSize() throws IOException {
        try (SampleStore store = open(9)) {
            SampleBatch batch = store.batch();
            batch.series(series("a"));
            for (int i = 0; i < 1 << 21; i++) {
                batch.add(now, 1);
            }
            assertThrows(WireException.class, () -> batch.add(now, 1));
        }
    }

    @Test
    void aQueryPaysForTheLabelsThatItBuilds() throws IOException {
        String query = "label_join(".repeat(40) + "load" + ", 'host', '', 'host', 'host')".repeat(40);
        try (SampleStore store = open(9)) {
            add(store, "a", now);
            QueryException refusal = assertThrows(QueryException.class, () -> ask(store, query, now));
            assertEquals(QueryException.Kind.EXECUTION, refusal.kind());
        }
    }

    @Test
    void readersSeeEverySampleWhileBlocksAreReplaced() throws IOException {
        try (SampleStore store = open(9)) {
            add(store, "a", now);
            AtomicBoolean isDone = new AtomicBoolean();
            CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
                do {
                    assertEquals(1, ask(store, "load", now));
                } while (!isDone.get());
            });
            try {
                for (int i = 0; i < 30; i++) {
                    store.delete(ALL, now + 1, now + 2);
                }
            } finally {
                isDone.set(true);
            }
            reader.join();
        }
    }
}
