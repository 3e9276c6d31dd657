package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BinaryLoad;
import io.windlass.perf.bench.load.Crossing;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Tally;
import io.windlass.perf.bench.load.TargetOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench crossing}. */
@Command(
        name = "crossing",
        description = "Transfers between four partitions against local ones, in turns on one node.",
        mixinStandardHelpOptions = true)
final class CrossingCommand implements Runnable {
    private static final String ENDED = "windlass_business_events_total";
    private static final int BATCH = 4_096;
    private static final double SHARE = 0.75;
    private static final double MILLION = 1e6;
    private static final double NANOS_PER_MICRO = 1e3;

    @Mixin
    private TargetOption target;

    @Option(names = "--accounts", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private int accounts = 2_000;

    @Option(names = "--warmup", paramLabel = "N", description = "rounds that do not count (${DEFAULT-VALUE})")
    private int warmup = 4;

    @Option(names = "--rounds", paramLabel = "N", description = "rounds whose medians are printed (${DEFAULT-VALUE})")
    private int rounds = 5;

    @Option(names = "--seconds", paramLabel = "N", description = "of each load in a round (${DEFAULT-VALUE})")
    private int seconds = 3;

    @Override
    public void run() {
        target.measure(this::measure, "groups.money.partitions=4");
    }

    private Figures measure(Subject subject) {
        Funded funded = Funded.at(subject, accounts);
        Turn local = new Turn("local", 0, BATCH);
        Turn saga = new Turn(Crossing.SAGA, SHARE, BATCH);
        Turn tcc = new Turn("tcc", SHARE, BATCH);
        Turn oneLocal = new Turn("one_local", 0, 1);
        Turn oneSaga = new Turn("one_saga", 1, 1);
        List<Turn> turns = List.of(local, saga, tcc, oneLocal, oneSaga);
        for (int round = -warmup; round < Math.max(1, rounds); round++) {
            for (Turn turn : turns) {
                turn.take(subject, funded, round);
            }
        }
        Figures figures = new Figures();
        for (Turn turn : List.of(local, saga, tcc)) {
            figures.number(turn.name + "_per_s", median(turn.rates))
                    .number(turn.name + "_cpu_s_per_million", median(turn.costs));
        }
        return figures.number("one_local_p50_us", median(oneLocal.micros))
                .number("one_saga_p50_us", median(oneSaga.micros))
                .number("saga_against_local", median(saga.rates) / median(local.rates))
                .number("tcc_against_local", median(tcc.rates) / median(local.rates))
                .number("saga_against_local_by_cpu", median(local.costs) / median(saga.costs))
                .number("tcc_against_local_by_cpu", median(local.costs) / median(tcc.costs))
                .number("one_saga_against_local", median(oneSaga.micros) / median(oneLocal.micros))
                .number(
                        "not_accepted",
                        turns.stream().mapToLong(turn -> turn.others).sum());
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /** One load, with its figures of each round. */
    private final class Turn {
        private final String name;
        private final double share;
        private final int batch;
        private final double[] rates = new double[Math.max(1, rounds)];
        private final double[] costs = new double[rates.length];
        private final double[] micros = new double[rates.length];
        private long others;

        Turn(String name, double share, int batch) {
            this.name = name;
            this.share = share;
            this.batch = batch;
        }

        void take(Subject subject, Funded funded, int round) {
            int width = batch == 1 ? 1 : 2;
            int length = batch == 1 ? 1 : seconds;
            Crossing crossing = new Crossing(share, name.equals("tcc") ? name : Crossing.SAGA);
            try (BinaryLoad line = new BinaryLoad(funded.with(crossing), batch, width, width)) {
                double before = subject.cpuSeconds().orElse(0.0);
                double endedBefore = subject.meter(ENDED);
                Tally tally = line.run(RequestRate.MAX, TimeUnit.SECONDS.toNanos(length));
                double cpu = subject.cpuSeconds().orElse(0.0) - before;
                int at = Math.max(0, round);
                rates[at] = (double) tally.accepted() / length;
                // The tally leaves out the transfers that were in flight at the end.
                costs[at] = cpu / Math.max(1, subject.meter(ENDED) - endedBefore) * MILLION;
                micros[at] = tally.latencies().getValueAtPercentile(50) / NANOS_PER_MICRO;
                others += round < 0 ? 0 : tally.rejected() + tally.errors();
                System.err.printf(
                        Locale.ROOT,
                        "round %d, %s: %.0f a second, %.2f processor seconds a million%n",
                        round,
                        name,
                        rates[at],
                        costs[at]);
            }
        }
    }
}
