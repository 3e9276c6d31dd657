package io.windlass.metrics.promql.series;

import io.windlass.metrics.promql.math.Mean;

/**
 * The counts and sums of the raw samples behind rollups.
 *
 * @param counts may be fractional
 * @param links what lies between each sample and the one before it
 * @param resolutionMillis that of the coarsest rollup among the samples
 */
public record Totals(double[] counts, double[] sums, Link[] links, long resolutionMillis) {

    /** What lies between two kept samples. */
    public enum Link {
        /** A gap, or nothing that is known. */
        NONE,
        /** Nothing: one followed the other. */
        NEXT,
        /** The other samples that the later one counts, at even distances. */
        LEVEL,
        /** The same, of a series that only rises or only falls. */
        LINE;

        public boolean hasHidden() {
            return this == LEVEL || this == LINE;
        }
    }

    /** Keeps the totals at {@code indexes}. */
    public Totals pick(int[] indexes) {
        int count = indexes.length;
        double[] pickedCounts = new double[count];
        double[] pickedSums = new double[count];
        Link[] pickedLinks = new Link[count];
        for (int i = 0; i < count; i++) {
            pickedCounts[i] = counts[indexes[i]];
            pickedSums[i] = sums[indexes[i]];
            pickedLinks[i] = links[indexes[i]];
        }
        return new Totals(pickedCounts, pickedSums, pickedLinks, resolutionMillis);
    }

    public static double sum(double[] numbers, int from, int to) {
        Mean sum = new Mean();
        for (int i = from; i < to; i++) {
            sum.addToSum(numbers[i]);
        }
        return sum.total();
    }
}
