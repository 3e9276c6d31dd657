package io.windlass.metrics.promql;

import io.windlass.metrics.promql.math.Mean;

/** Changes of counters and gauges over time, computed as in Prometheus. */
final class Rates {

    /** The longest gap to the edge of the range that is extrapolated, in mean sample intervals. */
    private static final double BRIDGED_GAPS = 1.1;

    private Rates() {}

    static double rate(Window window) {
        return window.size() < 2 ? Column.ABSENT : increase(window) / ((window.end() - window.start()) / 1000.0);
    }

    static double increase(Window window) {
        return extrapolated(window, true);
    }

    static double delta(Window window) {
        return extrapolated(window, false);
    }

    /**
     * The change from the first to the last sample, extended to the ends of the range. It is
     * extended by half a gap only where the series seems to start or to end inside, and a counter
     * never to below zero.
     */
    private static double extrapolated(Window window, boolean counter) {
        int last = window.size() - 1;
        if (last < 1) {
            return Column.ABSENT;
        }
        double first = window.value(0);
        double change = window.last() - first;
        if (counter && window.mayDrop()) {
            change += lostByResets(window);
        }
        return change * extension(window, counter, first, change);
    }

    /**
     * The factor that extrapolates the change between the samples to the whole range.
     *
     * @param first the value, or the count, of the first sample
     */
    static double extension(Window window, boolean counter, double first, double change) {
        int last = window.size() - 1;
        double sampled = (double) (window.time(last) - window.time(0));
        if (window.isWidened()) {
            long start = Math.max(window.start(), window.time(0));
            return (Math.min(window.end(), window.time(last)) - start) / sampled;
        }
        double toStart = bridged(window.time(0) - window.start(), sampled, last);
        if (counter && first >= 0 && sampled * first < toStart * change) {
            toStart = sampled * (first / change);
        }
        return (sampled + toStart + bridged(window.end() - window.time(last), sampled, last)) / sampled;
    }

    /** The extrapolated milliseconds of a gap at an edge. A close call is rounded in seconds, as in Prometheus. */
    private static double bridged(long millis, double sampled, int gaps) {
        boolean isEnd = (double) millis * gaps > sampled && millis / 1000.0 >= sampled / 1000 / gaps * BRIDGED_GAPS;
        return isEnd ? sampled / gaps / 2 : (double) millis;
    }

    private static double lostByResets(Window window) {
        double lost = 0;
        double before = window.value(0);
        for (int i = 1; i < window.size(); i++) {
            double value = window.value(i);
            if (value < before) {
                lost += before;
            }
            before = value;
        }
        return lost;
    }

    /** The rate between the last two samples. */
    static double latestRate(Window window) {
        int last = window.size() - 1;
        if (last < 1) {
            return Column.ABSENT;
        }
        double before = window.value(last - 1);
        double change = window.last() < before ? window.last() : window.last() - before;
        return change / ((window.time(last) - window.time(last - 1)) / 1000.0);
    }

    static double latestDelta(Window window) {
        int last = window.size() - 1;
        return last < 1 ? Column.ABSENT : window.last() - window.value(last - 1);
    }

    /** The slope of the least-squares line, in units a second. */
    static double slope(Window window) {
        return window.size() < 2 ? Column.ABSENT : line(window, window.time(0))[0];
    }

    static double predicted(Window window, double seconds) {
        if (window.size() < 2) {
            return Column.ABSENT;
        }
        double[] line = line(window, window.now());
        return line[0] * seconds + line[1];
    }

    /** The slope of the least-squares line, and its value at a given time. */
    private static double[] line(Window window, long zero) {
        Mean x = new Mean();
        Mean y = new Mean();
        Mean xy = new Mean();
        Mean xx = new Mean();
        boolean level = true;
        int count = window.size();
        for (int i = 0; i < count; i++) {
            double seconds = (window.time(i) - zero) / 1000.0;
            double value = window.value(i);
            level &= value == window.value(0);
            x.addToSum(seconds);
            y.addToSum(value);
            xy.addToSum(seconds * value);
            xx.addToSum(seconds * seconds);
        }
        if (level) {
            boolean finite = !Double.isInfinite(window.value(0));
            return finite ? new double[] {0, window.value(0)} : new double[] {Double.NaN, Double.NaN};
        }
        double covariance = xy.total() - x.total() * y.total() / count;
        double variance = xx.total() - x.total() * x.total() / count;
        double slope = covariance / variance;
        return new double[] {slope, y.total() / count - slope * x.total() / count};
    }
}
