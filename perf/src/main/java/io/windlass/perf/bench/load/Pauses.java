package io.windlass.perf.bench.load;

import io.windlass.perf.bench.load.SafepointLog.Stop;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The longest pauses of a node during a period of load.
 *
 * <p>An event loop's lag includes any safepoint that it met, so the sum of the two is an upper
 * bound on a pause, not an observed time.
 *
 * @param stops the safepoints of the period
 * @param lags the event loop lags of the period
 */
public record Pauses(List<Stop> stops, List<Lag> lags) {
    /** The length of the window over which the lag meter reports its maximum. */
    public static final long WINDOW_MILLIS = 10_000;

    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * The longest lag of any of a node's event loops in the window before a reading.
     *
     * @param readMillis the time of the reading, from {@code currentTimeMillis}
     * @param millis the lag
     */
    record Lag(long readMillis, double millis) {}

    /** The pauses that ended between {@code begin} and {@code end}. */
    public static Pauses between(List<Stop> stops, List<Lag> lags, long begin, long end) {
        return new Pauses(
                stops.stream()
                        .filter(stop -> stop.endMillis() >= begin && stop.endMillis() <= end)
                        .toList(),
                lags.stream()
                        .filter(lag -> lag.readMillis() >= begin && lag.readMillis() <= end)
                        .toList());
    }

    /** The maximum, over all windows, of the longest loop lag plus the longest safepoint. */
    double longestMillis() {
        return lags.stream()
                .mapToDouble(lag -> lag.millis() + longestStopBefore(lag.readMillis()))
                .max()
                .orElse(0);
    }

    private double longestStopBefore(long millis) {
        return stops.stream()
                .filter(stop -> stop.endMillis() <= millis)
                .filter(stop -> stop.endMillis() > millis - WINDOW_MILLIS)
                .mapToDouble(Pauses::millis)
                .max()
                .orElse(0);
    }

    /** Adds the three maxima and the cause of the longest safepoint. */
    public void addTo(Figures figures) {
        Optional<Stop> longest = stops.stream().max(Comparator.comparingLong(Stop::nanos));
        figures.number("longest_pause_ms", longestMillis())
                .number("longest_safepoint_ms", longest.map(Pauses::millis).orElse(0.0))
                .text("longest_safepoint", longest.map(Stop::why).orElse("none"))
                .number("safepoints", stops.size())
                .number(
                        "longest_loop_lag_ms",
                        lags.stream().mapToDouble(Lag::millis).max().orElse(0));
    }

    private static double millis(Stop stop) {
        return stop.nanos() / NANOS_PER_MILLI;
    }
}
