package io.windlass.perf.bench.load;

/** A load that can be run repeatedly. */
@FunctionalInterface
public interface Course {
    /** Runs for {@code nanos}, then waits for the outstanding answers. */
    Tally run(RequestRate pace, long nanos);
}
