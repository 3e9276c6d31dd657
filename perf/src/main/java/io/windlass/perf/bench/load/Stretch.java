package io.windlass.perf.bench.load;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A measured period of load: its results, and its cost to client and server. */
public final class Stretch {
    private static final double MILLION = 1e6;

    private final LoadOptions options;
    private final long seen;
    private final Tally tally;
    private final double clientSeconds;
    private final Optional<Double> serverSeconds;

    private Stretch(LoadOptions options, long seen, Tally tally, double clientSeconds, Optional<Double> serverSeconds) {
        this.options = options;
        this.seen = seen;
        this.tally = tally;
        this.clientSeconds = clientSeconds;
        this.serverSeconds = serverSeconds;
    }

    /** Warms up, then measures. */
    public static Stretch run(
            Course course, LoadOptions options, int operationsPerRequest, Supplier<Optional<Double>> serverCpu) {
        RequestRate pace = RequestRate.of(options.rate, operationsPerRequest);
        long seen = WarmUp.run(course, pace, options);
        long self = ProcessHandle.current().pid();
        double client = Processes.cpuSeconds(self);
        Optional<Double> server = serverCpu.get();
        Tally tally = course.run(pace, TimeUnit.SECONDS.toNanos(options.seconds));
        return new Stretch(
                options,
                seen,
                tally,
                Processes.cpuSeconds(self) - client,
                server.flatMap(before -> serverCpu.get().map(after -> after - before)));
    }

    /** Adds the rate, the counts, the number accepted during warm-up, and the latencies. */
    public void addTo(Figures figures, String rateKey) {
        figures.number(rateKey, (double) tally.accepted() / options.seconds)
                .number("accepted", tally.accepted())
                .number("rejected", tally.rejected())
                .number("errors", tally.errors())
                .number("seconds", options.seconds)
                .number("seen", seen)
                .latencies(tally.latencies());
    }

    /** Adds the cost of a million accepted operations. */
    public void addCostTo(Figures figures) {
        figures.text(
                        "server_cpu_s_per_million",
                        serverSeconds.map(this::perMillion).orElse("unknown"))
                .text("client_cpu_s_per_million", perMillion(clientSeconds));
    }

    private String perMillion(double seconds) {
        return String.format(java.util.Locale.ROOT, "%.2f", seconds / Math.max(1, tally.accepted()) * MILLION);
    }
}
