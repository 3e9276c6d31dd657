package io.windlass.perf.bench;

import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.JsonTransfers;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.Storm;
import io.windlass.perf.bench.load.StormTally;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Tally;
import io.windlass.perf.bench.load.TargetOption;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench overload}. */
@Command(
        name = "overload",
        description = {
            "Finds the peak rate, offers 2 and 5 times as much, then 5 times with retries,",
            "and looks how soon half the peak is served as before."
        },
        mixinStandardHelpOptions = true)
final class OverloadCommand implements Runnable {
    private static final int ACCOUNTS = 10_000;
    private static final int USUAL_CONNECTIONS = 64;
    private static final int WINDOWS_BEFORE = 7;
    private static final int RECOVERY_SECONDS_MAX = 30;
    private static final double P99_FACTOR_MAX = 2;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    @Mixin
    private TargetOption target;

    @Option(names = "--seconds", paramLabel = "N", description = "of each overload (${DEFAULT-VALUE})")
    private int seconds = 60;

    @Option(names = "--connections", paramLabel = "N", description = "from which the overload comes (${DEFAULT-VALUE})")
    private int connections = 2_000;

    @Option(
            names = "--deadline",
            paramLabel = "MS",
            description = "an answer that takes longer is of no use (${DEFAULT-VALUE})")
    private int deadlineMillis = 1_000;

    @Option(names = "--warmup", paramLabel = "N", description = "seconds (${DEFAULT-VALUE})")
    private int warmup = 15;

    @Override
    public void run() {
        target.measure(this::measure);
    }

    private Figures measure(Subject subject) {

        int partitions = subject.money().getInteger("partitions");
        JsonTransfers transfers = Funded.at(subject, ACCOUNTS).transfers();
        Script script = NumberedScript.transfers(transfers::next);
        Figures figures = new Figures();
        double peak = peak(subject, script);
        RequestRate half = new RequestRate(peak / 2);
        double before = usualP99(subject, script, half);
        figures.number("peak_per_s", peak).number("half_p99_us", before / 1e3);
        try (Storm storm = Storm.connect(subject.address(), connections)) {
            storm(storm, transfers, "2x", 2 * peak, false).addTo(figures, "2x", peak, seconds);
            storm(storm, transfers, "5x", 5 * peak, false).addTo(figures, "5x", peak, seconds);
            storm(storm, transfers, "5x_retries", 5 * peak, true).addTo(figures, "5x_retries", peak, seconds);
        }
        long end = System.nanoTime();
        try (Load usual = Load.connect(subject, USUAL_CONNECTIONS, 1)) {
            recover(usual, script, half, before, end, figures);
        }
        return figures.number("connections", connections)
                .number("deadline_ms", deadlineMillis)
                .text("durability", subject.money().getString("durability"))
                .jdk()
                .number("partitions", partitions);
    }

    /**
     * Measures the peak closed-loop rate. It uses the same clients as the overload, so that the
     * cost of the connections is not attributed to overload.
     */
    private double peak(Subject subject, Script script) {
        long nanos = TimeUnit.SECONDS.toNanos(Math.max(5, seconds / 4));
        try (Load load = Load.connect(subject, connections, 1)) {
            load.run(script, RequestRate.MAX, TimeUnit.SECONDS.toNanos(warmup));
            return load.run(script, RequestRate.MAX, nanos).accepted() / (nanos / NANOS_PER_SECOND);
        }
    }

    private StormTally storm(Storm storm, JsonTransfers transfers, String name, double perSecond, boolean hasRetries) {
        System.err.println(name + ": " + Math.round(perSecond) + " a second");
        Storm.Plan plan = new Storm.Plan(
                perSecond,
                TimeUnit.SECONDS.toNanos(seconds),
                TimeUnit.MILLISECONDS.toNanos(deadlineMillis),
                hasRetries);
        return storm.run(plan, transfers::next);
    }

    /** The median p99 of several windows, since a single window may include a machine pause. */
    private static double usualP99(Subject subject, Script script, RequestRate half) {
        double[] each = new double[WINDOWS_BEFORE];
        try (Load usual = Load.connect(subject, USUAL_CONNECTIONS, 1)) {
            for (int i = 0; i < WINDOWS_BEFORE; i++) {
                each[i] = windowP99(usual, script, half);
            }
        }
        Arrays.sort(each);
        return each[WINDOWS_BEFORE / 2];
    }

    private static double windowP99(Load usual, Script script, RequestRate half) {
        Tally tally = usual.run(script, half, WINDOW_NANOS);
        return tally.latencies().getValueAtPercentile(99);
    }

    /** Measures the time from the end of the storm to the first window with normal latency. */
    private static void recover(Load usual, Script script, RequestRate half, double before, long end, Figures figures) {
        double worst = 0;
        double started = 0;
        double p99;
        do {
            started = (System.nanoTime() - end) / NANOS_PER_SECOND;
            p99 = windowP99(usual, script, half);
            worst = Math.max(worst, p99);
        } while (p99 > P99_FACTOR_MAX * before && started < RECOVERY_SECONDS_MAX);
        boolean recovered = p99 <= P99_FACTOR_MAX * before;
        figures.text("recovered", Boolean.toString(recovered))
                .number("recovery_s", started)
                .number("recovered_p99_us", p99 / 1e3)
                .number("worst_p99_us", worst / 1e3);
    }
}
