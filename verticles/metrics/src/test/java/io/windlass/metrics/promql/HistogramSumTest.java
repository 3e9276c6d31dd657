package io.windlass.metrics.promql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import org.junit.jupiter.api.Test;

class HistogramSumTest {
    private static Histogram histogram(double all) {
        return new Histogram(
                Histogram.EMPTY.shape(),
                all,
                all,
                all,
                BucketCounts.of(new int[] {1}, new double[] {all}, 1),
                BucketCounts.NONE,
                false);
    }

    private static HistogramSum sum(double... values) {
        HistogramSum sum = HistogramSum.before(Histogram.EMPTY);
        for (double value : values) {
            sum = sum.plus(histogram(value), (one, other) -> one.plus(other, 1)).orElseThrow();
        }
        return sum;
    }

    @Test
    void smallCountsSurviveLargeOnes() {
        assertEquals(histogram(10), sum(2, 1e100, 8, -1e100).dividedBy(1));
    }

    @Test
    void aMeanDoesNotOverflow() {
        assertEquals(histogram(1.5e308), sum(1.5e308, 1.5e308).dividedBy(2));
    }
}
