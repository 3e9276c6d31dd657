package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.stream.IntStream;

/**
 * The samples of a sorted list in one minute or hour. A rollup holds its totals in one of two ways:
 *
 * <pre>
 *   placed   each sample counts itself and the samples since the one before it; the first counts 1
 *   pooled   the last sample counts all, so their times are unknown; 14b101a8 writes these
 * </pre>
 *
 * @param to the index behind its last sample
 */
record RollupInterval(SampleList samples, int from, int to) {

    /** The samples from an index on that lie before {@code endMillis}. */
    static RollupInterval before(SampleList samples, int from, long endMillis) {
        int to = from;
        while (to < samples.size() && samples.time(to) < endMillis) {
            to++;
        }
        return new RollupInterval(samples, from, to);
    }

    /** The interval of {@code millis} that begins with the sample at an index. */
    static RollupInterval at(SampleList samples, int from, long millis) {
        return before(samples, from, start(samples.time(from), millis) + millis);
    }

    static long start(long time, long millis) {
        return Math.floorDiv(time, millis) * millis;
    }

    int size() {
        return to - from;
    }

    IntStream indexes() {
        return IntStream.range(from, to);
    }

    boolean isStale(int index) {
        return Series.isStale(samples.value(index));
    }

    /** The number of raw samples that it stands for. */
    double count() {
        double count = 0;
        for (int i = from; i < to; i++) {
            count += samples.count(i);
        }
        return count;
    }

    double sum() {
        double sum = 0;
        for (int i = from; i < to; i++) {
            sum += samples.sum(i);
        }
        return sum;
    }

    /** Whether it stands for more samples than it has. */
    boolean hasHidden() {
        for (int i = from; i < to; i++) {
            if (samples.count(i) > 1) {
                return true;
            }
        }
        return false;
    }

    boolean isPooled() {
        boolean isFirst = true;
        for (int i = from; i < to; i++) {
            if (!isStale(i)) {
                if (samples.count(i) == 0 || (isFirst && samples.count(i) > 1)) {
                    return true;
                }
                isFirst = false;
            }
        }
        return false;
    }

    /** The mean of the hidden samples in front of a placed sample. */
    double hiddenMean(int index) {
        return (samples.sum(index) - samples.value(index)) / (samples.count(index) - 1);
    }

    /** Whether it has a sample of a time, or a placed total that counts the samples around it. */
    boolean covers(long time) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (samples.time(middle) < time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < to && (samples.time(low) == time || samples.count(low) > 1);
    }

    void copyTo(SampleList into) {
        for (int i = from; i < to; i++) {
            into.add(samples, i);
        }
    }
}
