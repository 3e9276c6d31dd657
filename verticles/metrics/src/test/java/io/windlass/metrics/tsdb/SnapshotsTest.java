package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Selectors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A query sees the batches that the store had at its start. */
class SnapshotsTest {
    private final Map<String, Integer> counts = new TreeMap<>();
    private long now = 1_700_000_000_000L;
    private SampleStore store;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        store = SampleStore.open(directory, 100, () -> now);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private void scrape(String... metrics) {
        now += 1_000;
        SampleBatch batch = store.batch();
        for (String metric : metrics) {
            batch.series(Labels.of(Labels.METRIC, metric));
            batch.add(now, counts.merge(metric, 1, Integer::sum));
        }
        store.add(batch);
    }

    private static Map<String, Integer> counts(SampleSource samples) {
        Map<String, Integer> found = new TreeMap<>();
        samples.read(
                Selectors.parse("{__name__!=''}"),
                0,
                Long.MAX_VALUE,
                new SampleBudget(1_000_000),
                series -> found.put(series.labels().metric(), series.size()));
        return found;
    }

    @Test
    void bothSidesOfAComparisonSeeTheSameScrape() {
        scrape("taken", "done");
        // The engine asks for the time between any two series.
        SampleBudget scraping = new SampleBudget(1_000, () -> {
            scrape("taken", "done");
            return false;
        });

        assertEquals(
                1,
                new Engine(store)
                        .instant("taken == done", now + 100_000, scraping)
                        .series()
                        .size());
        assertEquals(
                1,
                new Engine(store)
                        .range("taken == done", now + 100_000, now + 100_000, 1, scraping)
                        .series()
                        .size());
    }

    @Seeds(10)
    void overlappingQueriesEachKeepTheirStartThroughSeals(long seed) {
        play(new Random(seed), 0);
    }

    private void play(Random random, int depth) {
        Map<String, Integer> atStart = new TreeMap<>(counts);
        store.isolated(snapshot -> {
            for (int step = 0; step < 8; step++) {
                switch (random.nextInt(8)) {
                    case 0 -> seal();
                    case 1, 2 -> {
                        if (depth < 3) {
                            play(random, depth + 1);
                        }
                    }
                    default -> scrape("a" + random.nextInt(3), "b" + random.nextInt(9));
                }
                assertEquals(atStart, counts(snapshot));
                assertEquals(counts, counts(store));
            }
            return snapshot;
        });
    }

    private void seal() {
        try {
            store.seal();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
