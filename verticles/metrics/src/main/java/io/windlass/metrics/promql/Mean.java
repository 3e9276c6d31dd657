package io.windlass.metrics.promql;

/**
 * A sum and a mean of numbers of very different sizes, by the summation of Kahan and Neumaier. A
 * mean whose sum would overflow is updated incrementally.
 */
final class Mean {

    private double sum;
    private double lost;
    private double mean;
    private long count;
    private boolean stepwise;

    void add(double value) {
        count++;
        if (!stepwise) {
            double before = sum;
            double lostBefore = lost;
            sum = plus(value, sum);
            if (!Double.isInfinite(sum) || count == 1) {
                return;
            }
            stepwise = true;
            mean = before / (count - 1);
            lost = lostBefore / (count - 1);
        }
        if (Double.isInfinite(mean)) {
            boolean same = Double.isInfinite(value) && mean > 0 == value > 0;
            if (same || Double.isFinite(value)) {
                return;
            }
        }
        double share = (count - 1.0) / count;
        lost *= share;
        mean = plus(value / count, share * mean);
    }

    /** Adds {@code value} to {@code total}, and accumulates the rounding error. */
    private double plus(double value, double total) {
        double next = total + value;
        if (Double.isInfinite(next)) {
            lost = 0;
        } else if (Math.abs(total) >= Math.abs(value)) {
            lost += total - next + value;
        } else {
            lost += value - next + total;
        }
        return next;
    }

    double mean() {
        return stepwise ? mean + lost : sum / count + lost / count;
    }

    /** The compensated sum of the first {@code count} values; infinite if it overflows. */
    static double sum(double[] values, int count) {
        Mean total = new Mean();
        for (int i = 0; i < count; i++) {
            total.sum = total.plus(values[i], total.sum);
        }
        return total.total();
    }

    void addToSum(double value) {
        sum = plus(value, sum);
    }

    double total() {
        return Double.isInfinite(sum) ? sum : sum + lost;
    }

    /** The variance by the method of Welford. */
    static double variance(double[] values, int count) {
        Mean mean = new Mean();
        Mean squares = new Mean();
        for (int i = 0; i < count; i++) {
            double distance = values[i] - (mean.sum + mean.lost);
            mean.addToSum(distance / (i + 1));
            squares.addToSum(distance * (values[i] - (mean.sum + mean.lost)));
        }
        return (squares.sum + squares.lost) / count;
    }
}
