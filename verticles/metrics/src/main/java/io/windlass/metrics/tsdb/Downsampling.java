package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Series;

/**
 * Downsamples a series. The kept samples have their original timestamps, so queries read them like
 * raw ones.
 *
 * <pre>
 *   counters       the last of each time, and both sides of each reset: rates stay the same
 *   histograms     the last of each time, so that all parts of one have the same times
 *   other series   the smallest, the largest and the last of each time: peaks stay the same
 * </pre>
 *
 * <p>The last sample of each time stands for all of it, with their count and sum: averages stay the
 * same.
 */
final class Downsampling {
    private final long millis;
    private final SampleList kept = new SampleList(0);

    /** Downsamples to intervals of {@code millis}. */
    Downsampling(long millis) {
        this.millis = millis;
    }

    /** Series that are thinned out in different ways. */
    enum Kind {
        COUNTER,
        PART,
        OTHER;

        static Kind of(Labels labels) {
            return HistogramParts.isPart(labels) ? PART : isCounter(labels) ? COUNTER : OTHER;
        }
    }

    /** Whether a series counts up, as its name tells by the conventions of Prometheus. */
    static boolean isCounter(Labels labels) {
        String name = labels.metric();
        return name.endsWith("_total")
                || name.endsWith("_count")
                || name.endsWith("_sum")
                || name.endsWith("_bucket");
    }

    /** The samples that stay, in order of time; valid until the next call. */
    SampleList of(SampleList samples, Kind kind) {
        kept.clear();
        for (int from = 0; from < samples.size(); ) {
            long end = Math.floorDiv(samples.time(from), millis) * millis + millis;
            int to = from + 1;
            while (to < samples.size() && samples.time(to) < end) {
                to++;
            }
            int first = kept.size();
            switch (kind) {
                case COUNTER -> keepResets(samples, from, to);
                case PART -> kept.add(samples.time(to - 1), samples.value(to - 1));
                case OTHER -> keepPeaks(samples, from, to);
            }
            total(samples, from, to, first);
            from = to;
        }
        return kept;
    }

    private void total(SampleList samples, int from, int to, int first) {
        double count = 0;
        double sum = 0;
        for (int i = from; i < to; i++) {
            count += samples.count(i);
            sum += samples.sum(i);
        }
        int last = kept.size() - 1;
        while (last > first && Series.isStale(kept.value(last))) {
            last--;
        }
        for (int i = first; i < kept.size(); i++) {
            kept.total(i, i == last ? count : 0, i == last ? sum : 0);
        }
    }

    private void keepResets(SampleList samples, int from, int to) {
        for (int i = from; i < to; i++) {
            boolean isBefore = i + 1 < samples.size() && isReset(samples, i + 1);
            if (i == to - 1 || isBefore || (i > 0 && isReset(samples, i))) {
                kept.add(samples.time(i), samples.value(i));
            }
        }
    }

    /** NaN, and so a stale marker, counts as a reset. */
    private static boolean isReset(SampleList samples, int index) {
        return !(samples.value(index) >= samples.value(index - 1));
    }

    private void keepPeaks(SampleList samples, int from, int to) {
        int least = to - 1;
        int most = to - 1;
        for (int i = from; i < to; i++) {
            double value = samples.value(i);
            least = isBeyond(-value, -samples.value(least)) ? i : least;
            most = isBeyond(value, samples.value(most)) ? i : most;
        }
        for (int i = from; i < to; i++) {
            if (i == least || i == most || i == to - 1) {
                kept.add(samples.time(i), samples.value(i));
            }
        }
    }

    private static boolean isBeyond(double value, double other) {
        return value > other || (Double.isNaN(other) && !Double.isNaN(value));
    }
}
