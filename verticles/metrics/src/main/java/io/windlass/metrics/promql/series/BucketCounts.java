package io.windlass.metrics.promql.series;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntUnaryOperator;

/** The counts of a histogram's buckets by their indexes, which ascend. Empty ones are left out. */
public final class BucketCounts {
    public static final BucketCounts NONE = new BucketCounts(new int[0], new double[0]);

    private final int[] indexes;
    private final double[] counts;

    private BucketCounts(int[] indexes, double[] counts) {
        this.indexes = indexes;
        this.counts = counts;
    }

    public static BucketCounts of(SortedMap<Integer, Double> all) {
        int[] indexes = new int[all.size()];
        double[] counts = new double[all.size()];
        int size = 0;
        for (Map.Entry<Integer, Double> one : all.entrySet()) {
            indexes[size] = one.getKey();
            counts[size] = one.getValue();
            size += one.getValue() == 0 ? 0 : 1;
        }
        return of(indexes, counts, size);
    }

    /**
     * Copies the first {@code size} indexes and counts.
     *
     * @param indexes ascending
     * @param counts none of them 0
     */
    public static BucketCounts of(int[] indexes, double[] counts, int size) {
        return size == 0 ? NONE : new BucketCounts(Arrays.copyOf(indexes, size), Arrays.copyOf(counts, size));
    }

    public int size() {
        return indexes.length;
    }

    public int index(int place) {
        return indexes[place];
    }

    public double count(int place) {
        return counts[place];
    }

    public BucketCounts map(DoubleUnaryOperator change) {
        int[] at = new int[indexes.length];
        double[] changed = new double[indexes.length];
        int size = 0;
        for (int i = 0; i < indexes.length; i++) {
            at[size] = indexes[i];
            changed[size] = change.applyAsDouble(counts[i]);
            size += changed[size] == 0 ? 0 : 1;
        }
        return size == indexes.length ? new BucketCounts(indexes, changed) : of(at, changed, size);
    }

    /** Combines the counts of each bucket; a missing one is 0. */
    BucketCounts combine(BucketCounts other, DoubleBinaryOperator operator) {
        int[] at = new int[indexes.length + other.indexes.length];
        double[] sums = new double[at.length];
        int size = 0;
        int i = 0;
        int j = 0;
        while (i < indexes.length || j < other.indexes.length) {
            int own = i < indexes.length ? indexes[i] : Integer.MAX_VALUE;
            int next = j < other.indexes.length ? other.indexes[j] : Integer.MAX_VALUE;
            at[size] = Math.min(own, next);
            double sum = operator.applyAsDouble(own <= next ? counts[i++] : 0, next <= own ? other.counts[j++] : 0);
            sums[size] = sum;
            size += sum == 0 ? 0 : 1;
        }
        return of(at, sums, size);
    }

    /**
     * Merges buckets.
     *
     * @param group maps an index to its new index, and keeps their order
     */
    BucketCounts regroup(IntUnaryOperator group) {
        int[] at = new int[indexes.length];
        double[] sums = new double[indexes.length];
        int size = 0;
        for (int i = 0; i < indexes.length; i++) {
            int index = group.applyAsInt(indexes[i]);
            if (size == 0 || at[size - 1] != index) {
                at[size++] = index;
            }
            sums[size - 1] += counts[i];
        }
        return of(at, sums, size);
    }

    boolean isAnyNegative() {
        return Arrays.stream(counts).anyMatch(count -> count < 0);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BucketCounts same
                && Arrays.equals(indexes, same.indexes)
                && Arrays.equals(counts, same.counts);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(indexes) + Arrays.hashCode(counts);
    }
}
