package io.windlass.features.places;

/**
 * The work that one round of a search may do on a partition's loop to fill caches. Costs are
 * estimates in microseconds.
 */
final class Effort {
    private static final int ROUND = 25_000;
    private static final int NAME = 3;
    private static final int PARSER = 20;
    private static final int CHARACTER = 1;

    private int left = ROUND;
    private boolean isExhausted;

    /** Whether the round can do some more; if not, its results are incomplete. */
    boolean allowsMore() {
        isExhausted = left <= 0;
        return !isExhausted;
    }

    boolean isExhausted() {
        return isExhausted;
    }

    void spendOnName() {
        left -= NAME;
    }

    void spendOnHours(String text) {
        left -= PARSER + CHARACTER * text.length();
    }
}
