package io.windlass.metrics.promql.series;

import java.util.List;
import java.util.Optional;

/**
 * Samples with the same labels, in order of time. A stale marker, by which a source says that a
 * series has ended, is the value with the bits {@link #STALE}.
 */
public final class Series {

    /** The NaN by which Prometheus marks the end of a series. */
    public static final long STALE = 0x7ff0000000000002L;

    public static final double STALE_MARKER = Double.longBitsToDouble(STALE);

    /** The high bits of the NaNs that mark native histograms; arithmetic never produces them. */
    private static final long MARK = 0x7ffcL;

    private static final int PLACE_BITS = 48;

    private final Labels labels;
    private final long[] times;
    private final double[] values;
    private final Optional<Totals> totals;
    private final List<Histogram> histograms;

    /**
     * A series over arrays that nobody changes afterwards.
     *
     * @param times milliseconds since 1970, ascending, each once
     * @param values as many as there are times
     */
    public Series(Labels labels, long[] times, double[] values) {
        this(labels, times, values, Optional.empty(), List.of());
    }

    private Series(Labels labels, long[] times, double[] values, Optional<Totals> totals, List<Histogram> histograms) {
        if (times.length != values.length) {
            throw new IllegalArgumentException(times.length + " times, " + values.length + " values");
        }
        this.labels = labels;
        this.times = times;
        this.values = values;
        this.totals = totals;
        this.histograms = histograms;
    }

    /** A series of one float. */
    public static Series of(Labels labels, long time, double value) {
        return new Series(labels, new long[] {time}, new double[] {value});
    }

    /** Other raw samples, whose marks refer to the histograms of this series. */
    public Series with(long[] nextTimes, double[] nextValues) {
        return new Series(labels, nextTimes, nextValues, Optional.empty(), histograms);
    }

    /** Returns a copy whose samples are rollups. */
    public Series with(Totals all) {
        return with(times, values, all);
    }

    public Series with(long[] nextTimes, double[] nextValues, Totals all) {
        return new Series(labels, nextTimes, nextValues, Optional.of(all), histograms);
    }

    /**
     * The same times with other values.
     *
     * @param next the native histograms, indexed by the {@link #mark}s among the values
     */
    public Series with(double[] nextValues, List<Histogram> next) {
        return new Series(labels, times, nextValues, totals, next);
    }

    /** The NaN that refers to the native histogram at index {@code place}. */
    public static double mark(int place) {
        return Double.longBitsToDouble(MARK << PLACE_BITS | place);
    }

    public static boolean isMark(double value) {
        return Double.doubleToRawLongBits(value) >>> PLACE_BITS == MARK;
    }

    public static int place(double mark) {
        return (int) Double.doubleToRawLongBits(mark) & Integer.MAX_VALUE;
    }

    public boolean hasHistograms() {
        return !histograms.isEmpty();
    }

    /** The native histogram of a sample; empty if the sample is a float. */
    public Optional<Histogram> histogram(int index) {
        double value = values[index];
        boolean isThere = isMark(value) && place(value) < histograms.size();
        return isThere ? Optional.of(histograms.get(place(value))) : Optional.empty();
    }

    /** The totals of rollups; empty if all samples are raw. */
    public Optional<Totals> totals() {
        return totals;
    }

    public static boolean isStale(double value) {
        return Double.doubleToRawLongBits(value) == STALE;
    }

    public Labels labels() {
        return labels;
    }

    public long[] times() {
        return times;
    }

    public double[] values() {
        return values;
    }

    public int size() {
        return times.length;
    }

    public long time(int index) {
        return times[index];
    }

    public double value(int index) {
        return values[index];
    }
}
