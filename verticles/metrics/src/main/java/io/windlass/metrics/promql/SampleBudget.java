package io.windlass.metrics.promql;

import java.util.function.BooleanSupplier;

/**
 * The samples that one query may load, and the time that it may take. Not safe for several threads.
 */
public final class SampleBudget {

    private final BooleanSupplier late;
    private long left;

    /** A budget without a bound on time. */
    public SampleBudget(long samples) {
        this(samples, () -> false);
    }

    /**
     * Creates a budget with a time limit.
     *
     * @param late whether the query has taken longer than it may
     */
    public SampleBudget(long samples, BooleanSupplier late) {
        this.left = samples;
        this.late = late;
    }

    /**
     * Counts samples before they are loaded.
     *
     * @throws QueryException if the query has loaded more than it may
     */
    public void take(long samples) {
        left -= samples;
        if (left < 0) {
            throw QueryException.execution(
                    "query processing would load too many samples into memory in query execution");
        }
    }

    /** Charges a text that the query builds, as samples of the same size. */
    void takeText(int chars) {
        take(1 + chars / Double.BYTES);
    }

    void checkTime() {
        if (late.getAsBoolean()) {
            throw QueryException.timeout("query timed out in expression evaluation");
        }
    }
}
