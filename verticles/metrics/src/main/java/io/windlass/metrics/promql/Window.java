package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.Totals;
import java.util.Arrays;

/** A sliding window over the samples that a range function sees at one step. */
final class Window {

    private final RangeSamples points;
    private final long[] times;
    private final double[] values;
    private final boolean widens;
    private int askedFrom;
    private int askedTo;
    private int from;
    private int to;

    /** No value after {@link #from} and before this index is lower than the one before it. */
    private int risingTo = 1;

    private long startMillis;
    private long endMillis;
    private long nowMillis;

    Window(RangeSamples points) {
        this(points, false);
    }

    /** A window that, for a rate, reaches out to the samples of a rollup around a short range. */
    Window(RangeSamples points, boolean isRate) {
        this.points = points;
        this.times = points.times();
        this.values = points.values();
        this.widens = isRate && points.totals().isPresent();
    }

    /**
     * Moves on to a later range, which includes its end but not its start.
     *
     * @param now the time of the step, which {@code offset} and {@code @} do not change
     */
    void move(long start, long end, long now) {
        this.startMillis = start;
        this.endMillis = end;
        this.nowMillis = now;
        while (askedTo < times.length && times[askedTo] <= end) {
            askedTo++;
        }
        while (askedFrom < askedTo && times[askedFrom] <= start) {
            askedFrom++;
        }
        from = askedFrom;
        to = askedTo;
        if (widens && (size() < 2 || NativeHistograms.is(last()))) {
            from -= isLinked(from) ? 1 : 0;
            to += isLinked(to) ? 1 : 0;
        }
    }

    private boolean isLinked(int index) {
        return index > 0
                && index < times.length
                && points.totals().orElseThrow().links()[index] != Totals.Link.NONE;
    }

    /** Whether it has samples outside its range. */
    boolean isWidened() {
        return from != askedFrom || to != askedTo;
    }

    /** Whether a value may be lower than the one before it. Reads each sample once while the window slides. */
    boolean mayDrop() {
        risingTo = Math.max(risingTo, from + 1);
        while (risingTo < values.length && !(values[risingTo] < values[risingTo - 1])) {
            risingTo++;
        }
        return risingTo < to || isWidened();
    }

    int size() {
        return to - from;
    }

    long time(int index) {
        return times[from + index];
    }

    double value(int index) {
        return values[from + index];
    }

    double last() {
        return values[to - 1];
    }

    /** The number of raw samples behind the rollups in the window; 0 without rollups. */
    double counted() {
        return points.totals().map(all -> Totals.sum(all.counts(), from, to)).orElse(0.0);
    }

    /** The sum of the raw samples behind the rollups in the window. */
    double summed() {
        return points.totals().map(all -> Totals.sum(all.sums(), from, to)).orElse(0.0);
    }

    double[] copy() {
        return Arrays.copyOfRange(values, from, to);
    }

    int histograms() {
        int histograms = 0;
        for (int i = from; i < to; i++) {
            histograms += NativeHistograms.is(values[i]) ? 1 : 0;
        }
        return histograms;
    }

    /** The number of switches between floats and histograms. */
    int turns() {
        int turns = 0;
        for (int i = from + 1; i < to; i++) {
            boolean before = NativeHistograms.is(values[i - 1]);
            turns += before != NativeHistograms.is(values[i]) ? 1 : 0;
        }
        return turns;
    }

    /** The same range without histograms. */
    Window numbers() {
        Window numbers = new Window(points.numbers());
        numbers.move(startMillis, endMillis, nowMillis);
        return numbers;
    }

    long start() {
        return startMillis;
    }

    long end() {
        return endMillis;
    }

    long now() {
        return nowMillis;
    }
}
