package io.windlass.perf.bench;

import io.vertx.core.buffer.Buffer;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.BinaryLoad;
import io.windlass.perf.bench.load.Crossing;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.Ids;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.Skew;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Tally;
import io.windlass.perf.bench.load.TargetOption;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench history}. */
@Command(
        name = "history",
        description = {
            "Fills a log in which one account is a side of every transfer, then reads past",
            "balances and statement pages of 100 at random places, one at a time by HTTP.",
            "Half of the reads are of the hot account. first_* is the round after the writes."
        },
        mixinStandardHelpOptions = true)
final class HistoryCommand implements Runnable {
    private static final long STEP_NANOS = 200_000_000L;

    @Mixin
    private TargetOption target;

    @Option(names = "--events", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private long events = 10_000_000;

    @Option(names = "--accounts", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private int accounts = 10_000;

    @Option(names = "--batch", paramLabel = "N", description = "transfers in a request (${DEFAULT-VALUE})")
    private int batch = 1_000;

    @Option(names = "--reads", paramLabel = "N", description = "of each kind in a round (${DEFAULT-VALUE})")
    private int reads = 2_000;

    @Option(names = "--rounds", paramLabel = "N", description = "after the first (${DEFAULT-VALUE})")
    private int rounds = 3;

    private final SplittableRandom random = new SplittableRandom(1);

    @Override
    public void run() {
        target.measure(this::measure);
    }

    private Figures measure(Subject subject) {

        Funded funded = Funded.at(subject, accounts, Skew.ONE, Ids.random(), Crossing.NONE);
        long first = subject.sequence();
        long fromMillis = System.currentTimeMillis();
        try (BinaryLoad line = new BinaryLoad(funded, batch, 2, 2)) {
            while (subject.sequence() - first < events) {
                line.run(RequestRate.MAX, STEP_NANOS);
            }
        }
        long last = subject.sequence();
        long toMillis = System.currentTimeMillis();
        Supplier<String> balance = () -> account(funded) + "/balance?at_position=1:" + random.nextLong(first, last);
        Supplier<String> page = () -> account(funded)
                + "/statement?limit=100&from="
                + Instant.ofEpochMilli(random.nextLong(fromMillis, toMillis));
        Figures figures = new Figures().number("events", last);
        try (Load load = Load.connect(subject, 1, 1)) {
            for (int round = 0; round <= rounds; round++) {
                String name = round == 0 ? "first" : "round" + round;
                add(figures, name + "_balance", load.all(requests(balance)));
                add(figures, name + "_statement", load.all(requests(page)));
            }
        }
        return figures.jdk();
    }

    private void add(Figures figures, String name, Tally tally) {
        if (tally.accepted() != reads) {
            throw new BenchException((reads - tally.accepted()) + " reads have failed: " + name);
        }
        figures.micros(name + "_p50_us", tally.latencies(), 50)
                .micros(name + "_p99_us", tally.latencies(), 99)
                .micros(name + "_max_us", tally.latencies(), 100);
    }

    private String account(Funded funded) {
        return "/v1/accounts/" + funded.accounts().customer(random.nextBoolean() ? 0 : random.nextInt(accounts));
    }

    private Script requests(Supplier<String> paths) {
        return new NumberedScript(
                reads, number -> Buffer.buffer("GET " + paths.get() + " HTTP/1.1\r\nHost: bench\r\n\r\n"));
    }
}
