package io.windlass.perf.bench.load;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The load before a measurement; it lasts for a minimum time and a minimum accepted count. */
final class WarmUp {
    private static final int SLICE_SECONDS = 5;
    private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(SLICE_SECONDS);

    private WarmUp() {}

    /**
     * Runs the warm-up; blocks.
     *
     * @return the number of accepted operations, which exceeds the target by less than one 5 s
     *     slice
     * @throws BenchException if a slice accepts nothing, since further slices would not either
     */
    static long run(Course course, RequestRate pace, LoadOptions options) {
        long accepted =
                course.run(pace, TimeUnit.SECONDS.toNanos(options.warmup)).accepted();
        while (accepted < options.seen) {
            long more = course.run(pace, SLICE_NANOS).accepted();
            if (more == 0) {
                throw new BenchException("the node accepts no more after " + accepted);
            }
            accepted += more;
            System.err.println(accepted + " of " + options.seen + " were accepted before");
        }
        return accepted;
    }

    /** Goes on until a slice is warm, or says that none was; returns the accepted operations. */
    static long untilCompiled(Course course, RequestRate pace, int secondsMax, Supplier<NodeCosts> costs) {
        long accepted = 0;
        for (int seconds = 0; seconds < secondsMax; seconds += SLICE_SECONDS) {
            NodeCosts before = costs.get();
            accepted += course.run(pace, SLICE_NANOS).accepted();
            if (costs.get().since(before).isWarm()) {
                return accepted;
            }
        }
        if (secondsMax > 0) {
            System.err.println("not warm: the compilers did not fall below " + NodeCosts.WARM_PERCENT + "%");
        }
        return accepted;
    }
}
