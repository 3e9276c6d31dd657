package io.windlass.metrics.tsdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.tsdb.block.BlockName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistogramPartsTest {
    private static final long DAY = BlockName.DAY_MILLIS;
    private static final long END = 20_000 * DAY;
    private static final Labels SECONDS = Labels.of(Labels.METRIC, "seconds", "host", "a");

    @TempDir
    Path directory;

    private long now = END;

    private SampleStore open() throws IOException {
        return SampleStore.open(directory, 99, () -> now);
    }

    /** A counter that grows by one in a bucket that changes, and begins anew once. */
    private static Histogram after(int minute) {
        int count = minute % 1_000;
        int[] indexes = {0, 1, 2};
        double[] counts = {count / 3 + 1, (count + 1) / 3 + 1, (count + 2) / 3 + 1};
        return new Histogram(
                new Histogram.Shape(0, 0.001, List.of()),
                count + 3,
                count,
                0,
                BucketCounts.of(indexes, counts, 3),
                BucketCounts.NONE,
                false);
    }

    @Test
    void histogramsOutliveAStopAndStayWholeWhenTheyAreThinnedOut() throws IOException {
        try (SampleStore store = open()) {
            SampleBatch batch = store.batch();
            batch.series(SECONDS);
            for (int minute = 0; minute < 1_440; minute++) {
                batch.add(END - DAY + minute * 60_000L, after(minute));
            }
            store.add(batch);
        }
        try (SampleStore store = open()) {
            store.seal();
            assertEquals(1_440, whole(store));
            store.retention(Retention.RELEASED);
            now = END + 40 * DAY;
            store.maintain();

            assertEquals(2 * 24 + 2, whole(store));
            assertEquals(1_202, ask(store, "increase(seconds[20h])", END - 60_000), 1);
            for (long time = END - 20 * 3_600_000; time < END - 8 * 3_600_000; time += 420_000) {
                assertEquals(5, ask(store, "increase(seconds[5m])", time), 1e-9);
                assertEquals(30, ask(store, "increase(seconds[30m])", time), 1e-9);
                assertEquals((time - END + DAY) / 60_000.0, ask(store, "seconds", time), 60);
            }
        }
    }

    private static double ask(SampleStore store, String query, long time) {
        return new Engine(store)
                .instant("histogram_count(" + query + ")", time, new SampleBudget(100_000))
                .series()
                .get(0)
                .value(0);
    }

    /** The number of samples, each of which has as many observations as its buckets. */
    private static int whole(SampleStore store) {
        SampleBudget budget = new SampleBudget(100_000);
        List<Series> found = store.select(Selectors.parse("seconds"), 0, END, budget);
        assertEquals(List.of(SECONDS), found.stream().map(Series::labels).toList());
        Series series = found.get(0);
        for (int i = 0; i < series.size(); i++) {
            Histogram histogram = series.histogram(i).orElseThrow();
            double sum = 0;
            for (int j = 0; j < histogram.positive().size(); j++) {
                sum += histogram.positive().count(j);
            }
            assertEquals(histogram.count(), sum);
        }
        return series.size();
    }
}
