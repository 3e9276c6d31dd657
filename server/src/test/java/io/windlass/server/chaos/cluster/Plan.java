package io.windlass.server.chaos.cluster;

import java.time.Duration;

/**
 * The length and the faults of a campaign.
 *
 * @param length the maximum duration
 * @param accidents the maximum number of faults
 * @param period the time between faults, if the nodes have recovered by then; no fault lasts longer
 * @param kinds a pattern for the names of the faults to use
 */
record Plan(Duration length, int accidents, Duration period, String kinds) {
    private static final String SICKNESS = ".*(disk|sync).*";

    /** A plan with all kinds of fault, for the given duration. */
    static Plan of(Duration length, Duration period) {
        return new Plan(length, Integer.MAX_VALUE, period, ".*");
    }

    /** A plan of {@code count} kills in quick succession. */
    static Plan kills(int count) {
        return new Plan(Duration.ofDays(1), count, Duration.ofSeconds(2), "kill.*");
    }

    /** Each fault that leaves one node sick, {@code rounds} times. */
    static Plan sickness(int rounds) {
        return new Plan(Duration.ofDays(1), 5 * rounds, Duration.ofSeconds(8), SICKNESS);
    }

    /** Each cut link and hung disk, {@code rounds} times. */
    static Plan cuts(int rounds, Duration period) {
        return new Plan(Duration.ofDays(1), 7 * rounds, period, "(cut|hung)-.*");
    }

    /** Whether a node has to be whole again after each fault, and writes must hardly pause. */
    boolean isOfSickness() {
        return kinds.equals(SICKNESS);
    }
}
