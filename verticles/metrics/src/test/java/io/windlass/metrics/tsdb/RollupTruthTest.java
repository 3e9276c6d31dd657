package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.BlockWriter;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the answers of a store with rollups with those of one that keeps raw samples. */
class RollupTruthTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 3_600_000;
    private static final long DAY = BlockName.DAY_MILLIS;
    private static final long START = 20_000 * DAY;
    private static final int SCRAPES = 5_760;
    private static final double STALE = Double.longBitsToDouble(Series.STALE);

    @TempDir
    Path directory;

    private long now = START + DAY;
    private SampleStore raw;
    private SampleStore thin;

    @BeforeEach
    void open() throws IOException {
        raw = SampleStore.open(directory.resolve("raw"), 99, () -> now);
        thin = SampleStore.open(directory.resolve("thin"), 99, () -> now);
        thin.retention(new Retention(7, 30, 365));
    }

    @AfterEach
    void close() throws IOException {
        raw.close();
        thin.close();
    }

    private static NavigableMap<Long, Double> scraped(IntToDoubleFunction value) {
        NavigableMap<Long, Double> samples = new TreeMap<>();
        for (int i = 0; i < SCRAPES; i++) {
            samples.put(START + 15_000L * i + 137, value.applyAsDouble(i));
        }
        return samples;
    }

    private void add(String name, Map<Long, Double> samples) {
        for (SampleStore store : List.of(raw, thin)) {
            SampleBatch batch = store.batch();
            batch.series(Labels.of(Labels.METRIC, name));
            samples.forEach(batch::add);
            store.add(batch);
        }
    }

    private void age(int days) throws IOException {
        now = START + days * DAY;
        thin.seal();
        thin.maintain();
    }

    private static QueryResult range(SampleStore store, String query, long step) {
        return new Engine(store).range(query, START + HOUR, START + DAY, step, new SampleBudget(1_000_000));
    }

    private static NavigableMap<Long, Double> graph(SampleStore store, String query, long step) {
        NavigableMap<Long, Double> points = new TreeMap<>();
        for (Series series : range(store, query, step).series()) {
            for (int i = 0; i < series.size(); i++) {
                points.put(series.time(i), series.value(i));
            }
        }
        return points;
    }

    private void assertSame(String query, long step, double error) {
        Map<Long, Double> found = graph(thin, query, step);
        Map<Long, Double> truth = graph(raw, query, step);
        assertEquals(truth.keySet(), found.keySet(), query);
        truth.forEach((time, value) -> assertEquals(
                value,
                found.get(time),
                Double.isFinite(value) ? error * Math.abs(value) + 1e-9 : 0,
                query + " at " + (time - START)));
    }

    /** A series with restarts, short and long gaps, stale markers and NaN, as {@code name} says. */
    private static NavigableMap<Long, Double> drawn(String name, long interval, Random random) {
        NavigableMap<Long, Double> samples = new TreeMap<>();
        double count = 0;
        for (long time = START + 1 + random.nextInt(999); time < START + DAY; time += interval) {
            boolean isRare = random.nextLong(HOUR) < interval;
            count = isRare && count > 0 ? 0 : count + interval / 100.0;
            samples.put(
                    time,
                    switch (name) {
                        case "sent" -> count;
                        case "up" -> isRare ? 0.0 : 1.0;
                        case "quantile" -> isRare ? Double.NaN : random.nextDouble();
                        default -> isRare ? 900.0 : 100.0 + random.nextInt(20);
                    });
            if (random.nextLong(3 * HOUR) < interval) {
                time += interval;
                if (random.nextBoolean() && time < START + DAY) {
                    samples.put(time, STALE);
                }
                time += interval * random.nextLong(random.nextBoolean() ? 3 : 2 * HOUR / interval);
            }
        }
        return samples;
    }

    @Seeds(10)
    void rollupsAnswerAsRawSamplesDo(long seed) throws IOException {
        Random random = new Random(seed);
        long interval = List.of(3_000L, 15_000L, 60_000L).get(random.nextInt(3));
        List<String> names = List.of("sent", "up", "quantile", "thread_count");
        names.forEach(name -> add(name, drawn(name, interval, random)));
        for (int days : random.nextBoolean() ? List.of(12, 60) : List.of(60)) {
            age(days);
            for (String name : names) {
                assertSame(name + " > bool -1 or " + name + " * 0", MINUTE, 0);
                assertSame("count_over_time(" + name + "[3m])", MINUTE, 0);
                for (String function : List.of("min", "max", "avg", "sum", "count")) {
                    assertSame(function + "_over_time(" + name + "[1h])", HOUR, 1e-9);
                }
            }
            assertSame("up", MINUTE, 0);
            assertSame("avg_over_time(up[1h])", HOUR, 1e-9);
            assertSame("changes(up[10m])", MINUTE, 0);
            assertSame("sent", MINUTE, 1e-9);
            assertSame("resets(sent[10m])", MINUTE, 0);
            // An increase is extrapolated by the mean distance of its samples, so by up to a
            // minute.
            Map<Long, Double> sent = graph(thin, "increase(sent[1h])", HOUR);
            graph(raw, "increase(sent[1h])", HOUR)
                    .forEach((time, increase) -> assertEquals(increase, sent.get(time), 600));
            assertSame("quantile_over_time(0.5, thread_count[1h])", HOUR, 0.2);
            Map<Long, Double> rates = graph(thin, "rate(sent[3m])", MINUTE);
            graph(raw, "rate(sent[3m])", MINUTE).forEach((time, rate) -> assertEquals(rate, rates.get(time), 1e-6));
        }
    }

    @Test
    void oneMissedScrapeIsNoOutageAndAShortRangeHasARate() throws IOException {
        add("up", scraped(i -> i == 2_407 ? 0 : 1));
        add("memory", scraped(i -> i % 240 == 12 ? 900 : 100));
        add("requests", scraped(i -> 150.0 * i));
        assertEquals(List.of(), range(thin, "up", MINUTE).warnings());

        for (int days : List.of(12, 60)) {
            age(days);
            assertSame("up", MINUTE, 0);
            assertSame("quantile_over_time(0.99, memory[20h])", HOUR, 0);
            assertSame("rate(requests[1m])", 15_000, 1e-9);
            assertSame("sum(increase(requests[1d]))", HOUR, 0.01);
            Map<Long, Double> widened = graph(thin, "increase(requests[5s])", MINUTE);
            assertEquals(23 * 60, widened.size());
            widened.values().forEach(value -> assertEquals(50, value, 1e-6));
            String warning = range(thin, "sum(up)", MINUTE).warnings().get(0);
            assertTrue(warning.contains(days == 12 ? "minute (1m)" : "hour (1h)"), warning);
            for (String query : List.of("quantile_over_time(0.95, memory[1h])", "changes(up[1h])")) {
                assertTrue(range(thin, query, HOUR).warnings().get(0).contains("needs raw samples"), query);
            }
            assertFalse(warning.contains("needs raw samples"), warning);
        }
        assertTrue(thin.select(Selectors.parse("up"), 0, now, budget()).get(0).size() < 60);
    }

    private static SampleBudget budget() {
        return new SampleBudget(1_000_000);
    }

    @Test
    void anIncidentOfANoisyGaugeKeepsItsStartAndItsEnd() throws IOException {
        Random random = new Random(1);
        add("latency", scraped(i -> (i >= 1_300 && i < 1_340 ? 900 : 100) + random.nextInt(9)));
        age(60);
        assertSame("latency", MINUTE, 0.1);
    }

    @Test
    void aRangeSelectorReturnsOnlySamplesThatWereSent() throws IOException {
        Map<Long, Double> sent = scraped(i -> i * i % 101);
        add("load", sent);
        age(60);

        long end = START + 330 * MINUTE;
        Series found =
                new Engine(thin).instant("load[3h]", end, budget()).series().get(0);

        for (int i = 0; i < found.size(); i++) {
            assertEquals(sent.get(found.time(i)), found.value(i));
            assertTrue(found.time(i) > end - 3 * HOUR && found.time(i) <= end);
        }
    }

    @Test
    void aBackfillFillsTheGapsOfARollupAndCountsNothingTwice() throws IOException {
        NavigableMap<Long, Double> all = scraped(i -> i);
        NavigableMap<Long, Double> some = new TreeMap<>(all);
        some.subMap(START + 200 * MINUTE, START + 220 * MINUTE).clear();
        add("sent", some);
        age(60);

        add("sent", all);

        for (int pass = 0; pass < 2; pass++) {
            assertSame("count_over_time(sent[1h])", HOUR, 0);
            assertSame("sent", MINUTE, 1e-9);
            age(60);
        }
    }

    @Test
    void deletedSamplesOfARollupDoNotComeBack() throws IOException {
        add("load", scraped(i -> 7));
        age(60);

        thin.delete(Selectors.parse("load"), START + 200 * MINUTE, START + 280 * MINUTE);

        NavigableMap<Long, Double> graph = graph(thin, "load", MINUTE);
        assertEquals(Map.of(), graph.subMap(START + 205 * MINUTE, START + 281 * MINUTE));
        assertEquals(120, graph.headMap(START + 3 * HOUR).size());
    }

    /** Replaces the raw block by the rollup that 14b101a8 made of it. */
    private void release(Resolution resolution, List<NavigableMap<Long, Double>> series) throws IOException {
        thin.seal();
        thin.close();
        Path place = directory.resolve("thin");
        try (Stream<Path> files = Files.list(place)) {
            Files.delete(files.filter(one -> one.toString().endsWith(".raw"))
                    .findAny()
                    .get());
        }
        BlockName name = new BlockName(BlockName.dayOf(START), 1, 1, resolution);
        try (BlockWriter writer = new BlockWriter(place.resolve(name.toString()))) {
            for (int id = 1; id <= series.size(); id++) {
                SampleList kept = new SampleList(0);
                for (long time = START; time < START + DAY; time += resolution.millis()) {
                    long end = time + resolution.millis();
                    pool(series.get(id - 1).subMap(time, true, end, false), kept);
                }
                writer.add(id, kept);
            }
            writer.finish();
        }
        thin = SampleStore.open(place, 99, () -> now);
    }

    private static void pool(NavigableMap<Long, Double> interval, SampleList into) {
        if (interval.isEmpty()) {
            return;
        }
        Map<Long, Double> peaks = new TreeMap<>();
        Stream.of(
                        interval.entrySet().stream()
                                .min(Map.Entry.comparingByValue())
                                .get(),
                        interval.entrySet().stream()
                                .max(Map.Entry.comparingByValue())
                                .get())
                .filter(peak -> !peak.getValue().equals(interval.lastEntry().getValue()))
                .forEach(peak -> peaks.put(peak.getKey(), peak.getValue()));
        peaks.forEach((time, value) -> into.add(time, value, 0, 0));
        Collection<Double> values = interval.values();
        into.add(
                interval.lastKey(),
                interval.lastEntry().getValue(),
                values.size(),
                values.stream().mapToDouble(value -> value).sum());
    }

    @ParameterizedTest
    @EnumSource(names = {"MINUTE", "HOUR"})
    void rollupsOfTheLastReleaseInventNothing(Resolution resolution) throws IOException {
        Map<String, NavigableMap<Long, Double>> all = new TreeMap<>(Map.of(
                "up", scraped(i -> i == 2_407 || i == 3_119 ? 0 : 1),
                "memory", scraped(i -> i % 240 == 12 ? 900 : 100),
                "requests", scraped(i -> 150.0 * i),
                "gaps", scraped(i -> 5)));
        all.get("gaps").subMap(START + 190 * MINUTE, START + 230 * MINUTE).clear();
        all.get("gaps").subMap(START + 400 * MINUTE, START + 490 * MINUTE).clear();
        all.forEach(this::add);
        release(resolution, List.copyOf(all.values()));

        for (int days : List.of(12, 60)) {
            age(days);
            assertSame("up", MINUTE, 0);
            assertSame("memory", MINUTE, 0);
            assertSame("requests", MINUTE, 1e-9);
            Map<Long, Double> rates = graph(thin, "rate(requests[1m])", MINUTE);
            assertEquals(23 * 60 + 1, rates.size());
            rates.values().stream().skip(1).forEach(rate -> assertEquals(10, rate, 1e-6));
            assertSame("count_over_time(gaps[1h])", HOUR, 0);
            NavigableMap<Long, Double> gaps = graph(thin, "gaps", MINUTE);
            assertTrue(graph(raw, "gaps", MINUTE).keySet().containsAll(gaps.keySet()));
            assertEquals(600, gaps.subMap(START + 10 * HOUR, START + 20 * HOUR).size());
            assertFalse(range(thin, "up", MINUTE).warnings().isEmpty());
        }
    }
}
