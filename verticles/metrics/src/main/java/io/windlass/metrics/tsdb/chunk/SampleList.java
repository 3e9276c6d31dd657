package io.windlass.metrics.tsdb.chunk;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * A growing list of samples of one series. Not thread-safe.
 *
 * <p>A sample that {@link Downsampling} has left may stand for those that are gone: then each
 * sample has a count and a sum, and those of all are as they were.
 */
public final class SampleList {
    private static final double[] NONE = {};

    long[] times;
    double[] values;
    double[] counts = NONE;
    double[] sums = NONE;
    private long[] scratch = {};
    private boolean hasTotals;
    private int size;

    public SampleList(int capacity) {
        this.times = new long[capacity];
        this.values = new double[capacity];
    }

    public int size() {
        return size;
    }

    public long time(int index) {
        return times[index];
    }

    public double value(int index) {
        return values[index];
    }

    /** Replaces the value of a raw sample. */
    public void setValue(int index, double value) {
        values[index] = value;
    }

    /** The index of a time in a sorted list; negative if the list lacks it. */
    public int indexOf(long time) {
        return Arrays.binarySearch(times, 0, size, time);
    }

    /** The number of samples before a time in a sorted list. */
    public int countBefore(long time) {
        int index = indexOf(time);
        return index < 0 ? -index - 1 : index;
    }

    /** Whether the list has rollup counts and sums. */
    boolean hasTotals() {
        return hasTotals;
    }

    /** The number of raw samples that a sample represents; 0 for a stale marker. */
    public double count(int index) {
        return hasTotals ? counts[index] : Series.isStale(values[index]) ? 0 : 1;
    }

    /** The sum of the raw samples that a sample represents. */
    public double sum(int index) {
        return hasTotals ? sums[index] : Series.isStale(values[index]) ? 0 : values[index];
    }

    public void clear() {
        size = 0;
        hasTotals = false;
    }

    public void add(long time, double value) {
        grow(size + 1);
        times[size] = time;
        values[size] = value;
        extend(size + 1, false);
    }

    /** Takes in the samples that were written into the arrays up to {@code end}, with or without their totals. */
    void extend(int end, boolean areRollups) {
        for (int i = size; hasTotals && !areRollups && i < end; i++) {
            boolean isEnd = Series.isStale(values[i]);
            counts[i] = isEnd ? 0 : 1;
            sums[i] = isEnd ? 0 : values[i];
        }
        size = end;
    }

    /** An array of at least {@code length} for the decoder. */
    long[] scratch(int length) {
        scratch = scratch.length < length ? new long[length] : scratch;
        return scratch;
    }

    /** Adds a rollup sample. */
    public void add(long time, double value, double count, double sum) {
        giveTotals();
        add(time, value);
        total(size - 1, count, sum);
    }

    /** Adds a sample of another list. Totals begin with the first that stands for others. */
    public void add(SampleList other, int index) {
        if (other.count(index) == (Series.isStale(other.values[index]) ? 0 : 1)) {
            add(other.times[index], other.values[index]);
        } else {
            add(other.times[index], other.values[index], other.counts[index], other.sums[index]);
        }
    }

    /** Sets the rollup count and sum of a sample. */
    public void total(int index, double count, double sum) {
        giveTotals();
        counts[index] = count;
        sums[index] = sum;
    }

    void giveTotals() {
        if (!hasTotals) {
            double[] ones = new double[times.length];
            double[] same = new double[times.length];
            for (int i = 0; i < size; i++) {
                ones[i] = count(i);
                same[i] = sum(i);
            }
            counts = ones;
            sums = same;
            hasTotals = true;
        }
    }

    /** Removes the samples behind {@code start} that lie outside a range of time. */
    void keepWithin(int start, long fromMillis, long toMillis) {
        int kept = start;
        for (int i = start; i < size; i++) {
            if (times[i] >= fromMillis && times[i] <= toMillis) {
                move(i, kept++);
            }
        }
        size = kept;
    }

    /** Removes the samples behind {@code start} that lie in a range of time. */
    public void removeWithin(int start, long fromMillis, long toMillis) {
        int kept = start;
        for (int i = start; i < size; i++) {
            if (times[i] < fromMillis || times[i] > toMillis) {
                move(i, kept++);
            }
        }
        size = kept;
    }

    private void move(int from, int to) {
        times[to] = times[from];
        values[to] = values[from];
        if (hasTotals) {
            counts[to] = counts[from];
            sums[to] = sums[from];
        }
    }

    /** Sorts them by time; of several with the same time the one that was added first stays. */
    public void order() {
        if (isOrdered()) {
            return;
        }
        Integer[] order = IntStream.range(0, size).boxed().toArray(Integer[]::new);
        Arrays.sort(order, Comparator.comparingLong(index -> times[index]));
        SampleList sorted = new SampleList(size);
        if (hasTotals) {
            sorted.giveTotals();
        }
        for (int index : order) {
            if (sorted.size == 0 || sorted.times[sorted.size - 1] != times[index]) {
                sorted.add(times[index], values[index]);
                if (hasTotals) {
                    sorted.total(sorted.size - 1, counts[index], sums[index]);
                }
            }
        }
        times = sorted.times;
        values = sorted.values;
        counts = sorted.counts;
        sums = sorted.sums;
        size = sorted.size;
    }

    /** The samples as a series, without totals. */
    public Series toSeries(Labels labels) {
        return new Series(labels, Arrays.copyOf(times, size), Arrays.copyOf(values, size));
    }

    private boolean isOrdered() {
        for (int i = 1; i < size; i++) {
            if (times[i] <= times[i - 1]) {
                return false;
            }
        }
        return true;
    }

    void grow(int least) {
        if (least > times.length) {
            int capacity = Math.max(least, times.length + (times.length >> 1) + 4);
            times = Arrays.copyOf(times, capacity);
            values = Arrays.copyOf(values, capacity);
            if (hasTotals) {
                counts = Arrays.copyOf(counts, capacity);
                sums = Arrays.copyOf(sums, capacity);
            }
        }
    }
}
