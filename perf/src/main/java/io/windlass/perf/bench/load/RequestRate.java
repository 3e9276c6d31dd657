package io.windlass.perf.bench.load;

/**
 * The schedule of requests.
 *
 * @param perSecond requests per second; 0 sends as fast as the node answers
 * @param requests the number after which it ends
 */
public record RequestRate(double perSecond, long requests) {
    private static final double NANOS_PER_SECOND = 1e9;

    public static final RequestRate MAX = new RequestRate(0);

    public RequestRate(double perSecond) {
        this(perSecond, Long.MAX_VALUE);
    }

    /** Parses {@code --rate}: {@code max} or operations per second. */
    public static RequestRate of(String rate, int operationsPerRequest) {
        return rate.equals("max") ? MAX : new RequestRate(Double.parseDouble(rate) / operationsPerRequest);
    }

    boolean isOpen() {
        return perSecond > 0;
    }

    /** The scheduled time of request {@code number}, from 0, in nanoseconds since the start. */
    long dueNanos(long number) {
        return (long) (number / perSecond * NANOS_PER_SECOND);
    }
}
