package io.windlass.kernel.feature.contract;

/**
 * Scales the number of seeds by {@code -Dwindlass.seeds}: 3 for a campaign, 0.1 for a glance.
 */
public final class SeedCount {
    private static final double FACTOR = Double.parseDouble(System.getProperty("windlass.seeds", "1"));

    private SeedCount() {}

    /** The number of seeds for a test that usually runs {@code usual}; at least one. */
    public static long of(int usual) {
        return Math.max(1, Math.round(usual * FACTOR));
    }
}
