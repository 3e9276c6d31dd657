package io.windlass.perf.bench.load;

import java.util.concurrent.TimeUnit;

/** A measured period of load: its results, and its cost to client and server. */
public record Stretch(double seconds, long seen, Tally tally, double clientSeconds, NodeCosts costs) {
    private static final double MILLION = 1e6;
    private static final long AFTERMATH_NANOS = 1_000_000_000;

    /** Warms up, then measures for the time of the options. */
    public static Stretch run(Course course, LoadOptions options, int perRequest, Subject subject) {
        return run(course, options, perRequest, subject, 0);
    }

    /** A {@code count} above 0 replaces the time. It is rounded up to whole requests. */
    public static Stretch run(Course course, LoadOptions options, int perRequest, Subject subject, long count) {
        RequestRate pace = RequestRate.of(options.rate, perRequest);
        long seen = WarmUp.run(course, pace, options)
                + WarmUp.untilCompiled(course, pace, options.warmupMax, subject::costs);
        NodeCosts before = subject.costs();
        long self = ProcessHandle.current().pid();
        double client = Processes.cpuSeconds(self);
        double seconds = options.seconds;
        Tally tally;
        if (count > 0) {
            long begin = System.nanoTime();
            tally = course.run(new RequestRate(pace.perSecond(), (count - 1) / perRequest + 1), Long.MAX_VALUE / 2);
            seconds = (System.nanoTime() - begin) / 1e9;
            // Followers, files of ids and snapshots lag behind the answers, and belong to the cost.
            Waits.on(Generator.VERTX.timer(AFTERMATH_NANOS, TimeUnit.NANOSECONDS));
        } else {
            tally = course.run(pace, TimeUnit.SECONDS.toNanos(options.seconds));
        }
        return new Stretch(
                seconds,
                seen,
                tally,
                Processes.cpuSeconds(self) - client,
                subject.costs().since(before));
    }

    /** Adds the rate, the counts, the number accepted during warm-up, and the latencies. */
    public void addTo(Figures figures, String rateKey) {
        figures.number(rateKey, tally.accepted() / seconds)
                .outcomes(tally)
                .number("seconds", Math.round(seconds))
                .number("seen", seen)
                .latencies(tally.latencies());
    }

    /** Adds the cost of the accepted operations. */
    public void addCostTo(Figures figures) {
        long operations = Math.max(1, tally.accepted());
        costs.addTo(figures, operations);
        figures.number("client_cpu_s_per_million", clientSeconds * MILLION / operations);
    }

    /** The rate, the latencies and the cost. */
    public Figures figures(String rateKey) {
        Figures figures = new Figures();
        addTo(figures, rateKey);
        addCostTo(figures);
        return figures.jdk();
    }
}
