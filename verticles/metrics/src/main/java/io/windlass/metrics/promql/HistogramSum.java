package io.windlass.metrics.promql;

import io.windlass.metrics.promql.math.Mean;
import io.windlass.metrics.promql.series.Histogram;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A sum of native histograms, compensated as in {@link Mean}.
 *
 * @param lost the rounding errors of {@code sum}
 * @param scale the factor of both: 1, or a power of two that keeps a mean from overflowing
 */
record HistogramSum(Histogram sum, Histogram lost, double scale) {
    private static final double LARGE = 0x1p960;
    private static final double SMALL_SCALE = 0x1p-64;

    /** The sum of no histograms, with the buckets of {@code first}. */
    static HistogramSum before(Histogram first) {
        return new HistogramSum(first.emptied(), first.emptied(), 1);
    }

    /** Adds a histogram with {@code adder}, which returns nothing if the buckets are incompatible. */
    Optional<HistogramSum> plus(Histogram one, BiFunction<Histogram, Histogram, Optional<Histogram>> adder) {
        if (scale == 1 && (Math.abs(one.count()) > LARGE || Math.abs(one.sum()) > LARGE)) {
            return new HistogramSum(sum.times(SMALL_SCALE), lost.times(SMALL_SCALE), SMALL_SCALE).plus(one, adder);
        }
        Histogram added = scale == 1 ? one : one.times(scale);
        return adder.apply(sum, added)
                .flatMap(next -> sum.combine(added, Mean::roundingError)
                        .flatMap(error -> lost.plus(error, 1))
                        .map(errors -> new HistogramSum(next, errors, scale)));
    }

    Histogram dividedBy(int count) {
        return sum.plus(lost, 1).orElseThrow().dividedBy(count * scale);
    }

    int bytes() {
        return sum.bytes() + lost.bytes();
    }
}
