package io.windlass.metrics.promql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.series.Histogram;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistogramTest {
    private static Histogram of(String text) {
        return HistogramNotation.parse(text).histogram();
    }

    @Test
    void theSumOfTwoHasTheBucketsOfTheCoarserOne() {
        Histogram fine = of("schema:1 count:4 sum:6 buckets:[1 1 1 1]");
        Histogram coarse = of("schema:0 count:3 sum:5 buckets:[1 2]");

        assertEquals(
                "{count:7, sum:11, (0.5,1]:2, (1,2]:4, (2,4]:1}",
                fine.plus(coarse, 1).orElseThrow().toString());
    }

    @Test
    void aWiderZeroTakesInTheBucketsThatItCuts() {
        Histogram wide = of("schema:0 count:1 z_bucket:1 z_bucket_w:0.6");
        Histogram narrow = of("schema:0 count:5 z_bucket:1 z_bucket_w:0.01 buckets:[2 1] n_buckets:[1]");

        assertEquals(
                "{count:6, sum:0, [-1,1]:5, (1,2]:1}",
                wide.plus(narrow, 1).orElseThrow().toString());
    }

    @Test
    void bucketsOfOnesOwnAndOthersDoNotFitTogether() {
        Histogram own = of("schema:-53 count:3 custom_values:[5 10] buckets:[1 2]");

        assertEquals(Optional.empty(), own.plus(of("schema:0 count:1 buckets:[1]"), 1));
        assertEquals(
                "{count:5, sum:0, (-Inf,10]:4, (10,+Inf]:1}",
                own.plus(of("schema:-53 count:2 custom_values:[7 10] buckets:[0 1 1]"), 1)
                        .orElseThrow()
                        .toString());
    }

    @Test
    void whereAQuantileLiesIsThePartBelowIt() {
        Histogram histogram = of("schema:2 count:12 sum:20 z_bucket:2 z_bucket_w:0.1 buckets:[3 0 4 3]");

        for (double share : new double[] {0.05, 0.2, 0.5, 0.9, 1}) {
            double value = HistogramFunctions.quantile(histogram, share);
            double below = HistogramFunctions.fraction(histogram, Double.NEGATIVE_INFINITY, value);
            assertEquals(share, below, 1e-9);
        }
        assertEquals(Math.pow(2, 0.5), HistogramFunctions.quantile(of("count:2 buckets:[0 2]"), 0.5));
    }

    @Test
    void aCountThatFallsIsABeginningAnew() {
        Histogram before = of("schema:0 count:4 buckets:[2 2]");

        assertFalse(of("schema:0 count:5 buckets:[2 3]").isResetAfter(before));
        assertTrue(of("schema:0 count:5 buckets:[1 4]").isResetAfter(before));
        assertTrue(of("schema:1 count:5 buckets:[0 2 0 3]").isResetAfter(before));
    }
}
