package io.windlass.metrics.promql.math;

/**
 * A sum and a mean of numbers of very different sizes, by the summation of Kahan and Neumaier. A
 * mean whose sum would overflow is updated incrementally.
 */
public final class Mean {
    /** The numbers that hold a mean in an array; the first is its count. */
    public static final int STATE_WIDTH = 5;

    private double sum;
    private double lost;
    private double mean;
    private long count;
    private boolean stepwise;

    public void add(double value) {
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
        lost = Double.isInfinite(next) ? 0 : lost + roundingError(total, value);
        return next;
    }

    /** The part of {@code one + other} that rounding loses; 0 if the sum is not finite. */
    public static double roundingError(double one, double other) {
        double sum = one + other;
        if (!Double.isFinite(sum)) {
            return 0;
        }
        return Math.abs(one) >= Math.abs(other) ? one - sum + other : other - sum + one;
    }

    public double mean() {
        return stepwise ? mean + lost : sum / count + lost / count;
    }

    public void addToSum(double value) {
        sum = plus(value, sum);
    }

    public double total() {
        return Double.isInfinite(sum) ? sum : sum + lost;
    }

    /** The variance by the method of Welford. */
    public static double variance(double[] values, int count) {
        Mean mean = new Mean();
        Mean squares = new Mean();
        for (int i = 0; i < count; i++) {
            double distance = values[i] - (mean.sum + mean.lost);
            mean.addToSum(distance / (i + 1));
            squares.addToSum(distance * (values[i] - (mean.sum + mean.lost)));
        }
        return (squares.sum + squares.lost) / count;
    }

    /** Adds to a sum that {@code state} holds in two numbers from {@code at} on. */
    public static void addToSum(double[] state, int at, double value) {
        Mean total = sumAt(state, at);
        total.addToSum(value);
        state[at] = total.sum;
        state[at + 1] = total.lost;
    }

    public static double total(double[] state, int at) {
        return sumAt(state, at).total();
    }

    private static Mean sumAt(double[] state, int at) {
        Mean total = new Mean();
        total.sum = state[at];
        total.lost = state[at + 1];
        return total;
    }

    /** Adds to a mean that {@code state} holds from {@code at} on. */
    public static void addToMean(double[] state, int at, double value) {
        Mean one = meanAt(state, at);
        one.add(value);
        state[at] = (double) one.count;
        state[at + 1] = one.sum;
        state[at + 2] = one.lost;
        state[at + 3] = one.mean;
        state[at + 4] = one.stepwise ? 1 : 0;
    }

    public static double mean(double[] state, int at) {
        return meanAt(state, at).mean();
    }

    private static Mean meanAt(double[] state, int at) {
        Mean one = sumAt(state, at + 1);
        one.count = (long) state[at];
        one.mean = state[at + 3];
        one.stepwise = state[at + 4] != 0;
        return one;
    }
}
