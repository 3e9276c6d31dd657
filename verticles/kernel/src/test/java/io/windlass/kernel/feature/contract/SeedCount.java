package io.windlass.kernel.feature.contract;

/**
 * The seeds of a test that this run tries. {@code -Dwindlass.seeds} scales their number: 3 for a campaign, 0.1 for a
 * glance. {@code -Dwindlass.seeds.done} is the share that an earlier part of the run has tried.
 */
public final class SeedCount {
    private static final double FACTOR = Double.parseDouble(System.getProperty("windlass.seeds", "1"));
    private static final double DONE = Double.parseDouble(System.getProperty("windlass.seeds.done", "0"));

    private SeedCount() {}

    /** The number of seeds for a test that usually runs {@code usual}; at least one. */
    public static long of(int usual) {
        return share(usual, FACTOR);
    }

    /** The number of those that an earlier part of the run has tried, if it has run the test. */
    public static long done(int usual) {
        return DONE == 0 ? 0 : share(usual, DONE);
    }

    private static long share(int usual, double factor) {
        return Math.max(1, Math.round(usual * factor));
    }
}
