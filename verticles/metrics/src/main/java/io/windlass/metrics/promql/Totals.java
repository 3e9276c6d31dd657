package io.windlass.metrics.promql;

import io.windlass.metrics.promql.math.Mean;

/**
 * The counts and sums of the raw samples behind rollups.
 *
 * @param counts may be fractional
 */
record Totals(double[] counts, double[] sums) {
    /** Keeps the totals at {@code indexes}. */
    Totals pick(int[] indexes) {
        int count = indexes.length;
        double[] pickedCounts = new double[count];
        double[] pickedSums = new double[count];
        for (int i = 0; i < count; i++) {
            pickedCounts[i] = counts[indexes[i]];
            pickedSums[i] = sums[indexes[i]];
        }
        return new Totals(pickedCounts, pickedSums);
    }

    static double sum(double[] numbers, int from, int to) {
        Mean sum = new Mean();
        for (int i = from; i < to; i++) {
            sum.addToSum(numbers[i]);
        }
        return sum.total();
    }
}
