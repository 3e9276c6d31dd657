package io.windlass.perf.bench.load;

import org.HdrHistogram.Histogram;

/** The results of a period of load. Used on the generator's loop; read when the load is over. */
public final class Tally {
    private static final long NANOS_MAX = 3_600_000_000_000L;
    private static final int DIGITS = 3;

    private final Histogram latencies = new Histogram(NANOS_MAX, DIGITS);
    private long accepted;
    private long rejected;
    private long errors;

    /** Records the latency of one answer. */
    void latency(long nanos) {
        latencies.recordValue(Math.min(NANOS_MAX, Math.max(1, nanos)));
    }

    void accept() {
        accepted++;
    }

    void reject() {
        rejected++;
    }

    void fail(long operations) {
        errors += operations;
    }

    /** Counts one operation by its HTTP status: accepted, refused by the rules, or failed. */
    public void count(int status) {
        switch (status) {
            case 200, 201, 202 -> accepted++;
            case 404, 409, 422 -> rejected++;
            default -> errors++;
        }
    }

    public long accepted() {
        return accepted;
    }

    public long rejected() {
        return rejected;
    }

    public long errors() {
        return errors;
    }

    /** Answer times in nanoseconds. */
    public Histogram latencies() {
        return latencies;
    }
}
