package io.windlass.perf.bench.load;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A measured period of load: its results, and its cost to client and server. */
public record Stretch(
        LoadOptions options, long seen, Tally tally, double clientSeconds, Optional<Double> serverSeconds) {
    private static final double MILLION = 1e6;

    /** Warms up, then measures. */
    public static Stretch run(Course course, LoadOptions options, int operationsPerRequest, Subject subject) {
        RequestRate pace = RequestRate.of(options.rate, operationsPerRequest);
        long seen = WarmUp.run(course, pace, options);
        long self = ProcessHandle.current().pid();
        double client = Processes.cpuSeconds(self);
        Optional<Double> server = subject.cpuSeconds();
        Tally tally = course.run(pace, TimeUnit.SECONDS.toNanos(options.seconds));
        return new Stretch(
                options,
                seen,
                tally,
                Processes.cpuSeconds(self) - client,
                server.flatMap(before -> subject.cpuSeconds().map(after -> after - before)));
    }

    /** Adds the rate, the counts, the number accepted during warm-up, and the latencies. */
    public void addTo(Figures figures, String rateKey) {
        figures.number(rateKey, (double) tally.accepted() / options.seconds)
                .outcomes(tally)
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
        return String.format(Locale.ROOT, "%.2f", seconds / Math.max(1, tally.accepted()) * MILLION);
    }

    /** The rate, the latencies and the cost. */
    public Figures figures(String rateKey) {
        Figures figures = new Figures();
        addTo(figures, rateKey);
        addCostTo(figures);
        return figures.jdk();
    }
}
