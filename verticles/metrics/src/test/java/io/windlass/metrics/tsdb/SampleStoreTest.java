package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.tsdb.SampleBatch.Outcome;
import io.windlass.metrics.tsdb.block.BlockName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleStoreTest {
    private static final long START = 1_700_000_000_000L;
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final List<Matcher> ALL = List.of(Matcher.of(Labels.METRIC, Matcher.Kind.NOT_EQUAL, ""));

    @TempDir
    Path directory;

    private long now = START;
    private SampleStore store;

    @BeforeEach
    void open() throws IOException {
        store = reopen();
        store.retention(new Retention(2, 4, 30));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private SampleStore reopen() throws IOException {
        return SampleStore.open(directory, 40, () -> now);
    }

    private static Labels series(int number) {
        return Labels.of(Labels.METRIC, "load", "host", "h" + number);
    }

    private Outcome add(Labels labels, long time, double value) throws IOException {
        SampleBatch batch = store.batch();
        batch.series(labels);
        batch.add(time, value);
        return store.add(batch);
    }

    /** The samples of each series, as queries see them. */
    private Map<Labels, Map<Long, Double>> read(long from, long to) {
        Map<Labels, Map<Long, Double>> all = new HashMap<>();
        for (Series series : store.select(ALL, from, to, new SampleBudget(1_000_000))) {
            Map<Long, Double> samples = new TreeMap<>();
            for (int i = 0; i < series.size(); i++) {
                samples.put(series.time(i), series.value(i));
            }
            assertEquals(series.size(), samples.size());
            all.put(series.labels(), samples);
        }
        return all;
    }

    @Test
    void whateverComesWheneverIsReadAsItCameFirst() throws IOException {
        for (int seed = 0; seed < 4; seed++) {
            Random random = new Random(seed);
            Map<Labels, Map<Long, Double>> model = new HashMap<>();
            for (int step = 0; step < 200; step++) {
                act(random, model);
                long from = now - random.nextInt((int) DAY);
                long to = from + random.nextInt((int) DAY);
                if (step % 10 == 0) {
                    assertEquals(within(model, from, to), read(from, to), "seed " + seed);
                }
            }
            store.delete(ALL, Long.MIN_VALUE, Long.MAX_VALUE);
            assertEquals(Map.of(), read(0, Long.MAX_VALUE));
            now += 40 * DAY;
            store.maintain();
        }
    }

    private void act(Random random, Map<Labels, Map<Long, Double>> model) throws IOException {
        switch (random.nextInt(30)) {
            case 0 -> store.seal();
            case 1 -> store.maintain();
            case 2 -> {
                // A kill behind a write costs nothing.
                store.write();
                store = reopen();
            }
            case 3 -> {
                store.close();
                store = reopen();
            }
            case 4 -> now += random.nextInt((int) HOUR);
            case 5 -> {
                Labels labels = series(random.nextInt(5));
                long from = now - random.nextInt((int) DAY);
                Matcher host = Matcher.of("host", Matcher.Kind.EQUAL, labels.get("host"));
                store.delete(List.of(host), from, from + HOUR);
                model.getOrDefault(labels, Map.of()).keySet().removeIf(time -> time >= from && time <= from + HOUR);
            }
            default -> {
                Labels labels = series(random.nextInt(5));
                long time = now - (random.nextInt(4) == 0 ? random.nextInt((int) DAY) : 0);
                for (int i = 0; i < random.nextInt(100); i++) {
                    double value = random.nextInt(1_000);
                    add(labels, time, value);
                    model.computeIfAbsent(labels, any -> new TreeMap<>()).putIfAbsent(time, value);
                    time += random.nextInt(3) * 1_000L;
                }
            }
        }
    }

    private static Map<Labels, Map<Long, Double>> within(Map<Labels, Map<Long, Double>> all, long from, long to) {
        Map<Labels, Map<Long, Double>> some = new HashMap<>();
        all.forEach((labels, samples) -> {
            Map<Long, Double> found = new TreeMap<>(samples);
            found.keySet().removeIf(time -> time < from || time > to);
            if (!found.isEmpty()) {
                some.put(labels, found);
            }
        });
        return some;
    }

    @Test
    void samplesOutsideTheTimeThatIsKeptAreRefused() throws IOException {
        assertEquals(new Outcome(0, 0, 1, 0), add(series(1), now - 31 * DAY, 1));
        assertEquals(new Outcome(0, 0, 1, 0), add(series(1), now + 2 * HOUR, 1));
        assertEquals(new Outcome(1, 0, 0, 0), add(series(1), now, 1));
        assertEquals(new Outcome(0, 1, 0, 0), add(series(1), now, 1));
    }

    @Test
    void oneSeriesTooManyIsRefusedWithTheNamesThatHaveMost() throws IOException {
        for (int i = 0; i < 39; i++) {
            add(series(i), now, 1);
        }
        add(Labels.of(Labels.METRIC, "up"), now, 1);

        assertEquals(new Outcome(0, 0, 0, 1), add(series(40), now, 1));
        assertEquals(new Outcome(1, 0, 0, 0), add(series(7), now + 1, 1));
        String refusal = store.cardinality().refusal();
        assertTrue(refusal.contains("Most are of load (39), up (1)"), refusal);
    }

    @Test
    void aDeletionTakesOnlyTheSpellingOfABoundThatItNames() throws IOException {
        add(series(1).with("le", "1"), now, 1);
        add(series(1).with("le", "1.0"), now, 1);

        store.delete(List.of(Matcher.of("le", Matcher.Kind.EQUAL, "1")), Long.MIN_VALUE, Long.MAX_VALUE);

        assertEquals(1, read(now, now).size());
    }

    @Test
    void aDeletionSparesEverySpellingOfABoundThatItExcludes() throws IOException {
        add(series(1).with("le", "1.0"), now, 1);
        add(series(1).with("le", "2.0"), now, 1);

        store.delete(List.of(Matcher.of("le", Matcher.Kind.NOT_EQUAL, "1")), Long.MIN_VALUE, Long.MAX_VALUE);
        store.delete(List.of(Matcher.of("le", Matcher.Kind.NOT_MATCHES, "1|5")), Long.MIN_VALUE, Long.MAX_VALUE);

        assertEquals(1, read(now, now).size());
    }

    @Test
    void deletedSeriesMakeRoomForOthers() throws IOException {
        for (int i = 0; i < 40; i++) {
            add(series(i), now, 1);
        }
        Matcher one = Matcher.of("host", Matcher.Kind.MATCHES, "h1.*");
        store.delete(List.of(one), Long.MIN_VALUE, Long.MAX_VALUE);
        store.close();
        store = reopen();

        assertEquals(29, store.cardinality().series());
        assertEquals(new Outcome(1, 0, 0, 0), add(series(77), now, 1));
        assertEquals(30, read(now, now).size());
    }

    @Test
    void aMonthBackThePeaksAndTheRatesAreTheSame() throws IOException {
        Labels counter = Labels.of(Labels.METRIC, "requests_total");
        Random random = new Random(7);
        double total = 0;
        double increase = 0;
        for (long time = now - 2 * HOUR; time < now; time += 15_000) {
            double step = random.nextInt(50);
            boolean isReset = random.nextInt(40) == 0;
            double next = isReset ? step : total + step;
            increase += next < total ? next : next - total;
            total = next;
            add(counter, time, total);
            add(series(1), time, time == now - HOUR ? 1_000 : random.nextInt(100));
        }
        long start = now;
        store.seal();
        now += 3 * DAY + 12 * HOUR;
        store.maintain();
        long before = store.bytes();
        assertKept(counter, start, increase);
        now += 5 * DAY;
        store.maintain();
        assertTrue(store.bytes() < before);
        assertKept(counter, start, increase);
        // A query at one moment looks back for five minutes.
        for (long time = start - 90 * 60_000; time < start - 60_000; time += 60_000) {
            assertEquals(2, read(time - 300_000, time).size());
        }
        now += 40 * DAY;
        store.maintain();
        assertEquals(Map.of(), read(0, now));
    }

    private void assertKept(Labels counter, long start, double increase) {
        Map<Labels, Map<Long, Double>> all = read(start - 3 * HOUR, start);
        double found = 0;
        double before = 0;
        for (double value : all.get(counter).values()) {
            found += value < before ? value : value - before;
            before = value;
        }
        assertEquals(increase, found, 1e-6);
        assertEquals(1_000, all.get(series(1)).get(start - HOUR));
    }

    @Test
    void aQuestionForTooManySamplesIsRefusedBeforeTheyAreLoaded() throws IOException {
        for (int i = 0; i < 100; i++) {
            add(series(1), now + i, i);
        }
        assertThrows(QueryException.class, () -> store.select(ALL, 0, now + HOUR, new SampleBudget(99)));
    }

    @Test
    void samplesThatTheDiskDidNotTakeAreReadAndWrittenLater() throws IOException {
        add(series(1), now, 1);
        // A directory where the file of the block has to go.
        String name = BlockName.dayOf(now) + "-1-1.raw.draft";
        Path obstacle = Files.createDirectories(directory.resolve(name).resolve("full"));
        assertThrows(IOException.class, store::seal);
        add(series(1), now + 1, 2);
        assertEquals(2, read(now, now + 1).get(series(1)).size());
        Files.delete(obstacle);
        store.seal();
        store.seal();
        assertEquals(Map.of(series(1), Map.of(now, 1.0, now + 1, 2.0)), read(now, now + 1));
    }

    @Test
    void aTornEndOfALogCostsOnlyWhatIsTorn() throws IOException {
        add(series(1), now, 1);
        store.write();
        add(series(1), now + 1, 2);
        store.write();
        try (Stream<Path> files = Files.list(directory)) {
            Path log = files.filter(file -> file.toString().endsWith(".head"))
                    .findFirst()
                    .get();
            byte[] bytes = Files.readAllBytes(log);
            bytes[bytes.length - 3] ^= 1;
            Files.write(log, bytes);
        }
        store = reopen();

        assertEquals(Map.of(series(1), Map.of(now, 1.0)), read(now, now + HOUR));
    }

    /** A look at the time also gives other queries and the rules their turn. */
    @Test
    void aSearchByARegularExpressionEndsWhenItsTimeIsOver() throws IOException {
        add(series(1), now, 1);
        SampleBudget late = new SampleBudget(1_000, () -> true);

        for (String selector : List.of("{host=~'x.*'}", "load{host=~'x.*'}")) {
            assertThrows(QueryException.class, () -> store.select(Selectors.parse(selector), 0, now, late));
        }
    }
}
