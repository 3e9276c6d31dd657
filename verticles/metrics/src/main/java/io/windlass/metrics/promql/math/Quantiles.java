package io.windlass.metrics.promql.math;

import java.util.Arrays;

/** Quantiles of numbers. */
public final class Quantiles {

    private Quantiles() {}

    /**
     * Interpolates a quantile between the two nearest values. NaN counts as the smallest. Sorts the
     * array.
     */
    public static double of(double share, double[] values, int count) {
        if (count == 0 || Double.isNaN(share)) {
            return Double.NaN;
        }
        if (share < 0) {
            return Double.NEGATIVE_INFINITY;
        }
        if (share > 1) {
            return Double.POSITIVE_INFINITY;
        }
        Arrays.sort(values, 0, count);
        int numbers = count;
        while (numbers > 0 && Double.isNaN(values[numbers - 1])) {
            numbers--;
        }
        int unknown = count - numbers;
        double rank = share * (count - 1);
        int lower = (int) Math.max(0, Math.floor(rank));
        int upper = Math.min(count - 1, lower + 1);
        double weight = rank - Math.floor(rank);
        return ranked(values, lower, unknown) * (1 - weight) + ranked(values, upper, unknown) * weight;
    }

    private static double ranked(double[] sorted, int rank, int unknown) {
        return rank < unknown ? Double.NaN : sorted[rank - unknown];
    }

    /** Whether a quantile parameter is between 0 and 1. */
    public static boolean isShare(double share) {
        return share >= 0 && share <= 1;
    }
}
