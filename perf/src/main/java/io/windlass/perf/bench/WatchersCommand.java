package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BenchAccounts;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.BinaryLoad;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Tally;
import io.windlass.perf.bench.load.TargetOption;
import io.windlass.perf.bench.load.Watchers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench watchers}. */
@Command(
        name = "watchers",
        description = {
            "Sends transfers at a fixed rate, in turns without and with clients that follow the",
            "events, and compares the latency of the transfers. *_behind is the number of events",
            "that the slowest watcher of everything lacked when the load ended."
        },
        mixinStandardHelpOptions = true)
final class WatchersCommand implements Runnable {
    private static final int ACCOUNTS = 10_000;
    private static final int BATCH = 64;
    private static final int CONNECTIONS = 16;

    @Mixin
    private TargetOption target;

    @Option(names = "--all", paramLabel = "N", description = "watchers of everything (${DEFAULT-VALUE})")
    private int all = 2;

    @Option(names = "--single", paramLabel = "N", description = "of one account each (${DEFAULT-VALUE})")
    private int single = 1_000;

    @Option(names = "--rate", paramLabel = "N", description = "transfers a second (${DEFAULT-VALUE})")
    private int rate = 50_000;

    @Option(names = "--seconds", paramLabel = "N", description = "of each turn (${DEFAULT-VALUE})")
    private int seconds = 5;

    @Option(names = "--warmup", paramLabel = "N", description = "seconds (${DEFAULT-VALUE})")
    private int warmup = 20;

    @Option(names = "--rounds", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private int rounds = 3;

    @Override
    public void run() {
        target.measure(this::measure);
    }

    private Figures measure(Subject subject) {
        Funded funded = Funded.at(subject, ACCOUNTS);
        Figures figures = new Figures();
        try (BinaryLoad line = new BinaryLoad(funded, BATCH, CONNECTIONS, 1)) {
            for (int round = 0; round <= rounds; round++) {
                String name = round == 0 ? "warmup" : "round" + round;
                turn(line, seconds, figures, name + "_alone");
                try (Watchers watchers = new Watchers(new InetSocketAddress(
                        subject.address().host(), subject.address().port()))) {
                    List<AtomicLong> seen = connect(watchers, funded.accounts());
                    turn(line, round == 0 ? warmup : seconds, figures, name + "_watched");
                    OptionalLong slowest =
                            seen.stream().limit(all).mapToLong(AtomicLong::get).min();
                    slowest.ifPresent(at -> figures.number(name + "_behind", subject.sequence() - at));
                    figures.number(
                                    name + "_served_watchers",
                                    seen.stream().filter(at -> at.get() > 0).count())
                            .number(name + "_bytes", watchers.bytes());
                }
            }
        } catch (IOException e) {
            throw new BenchException("a watcher cannot connect: " + e, e);
        }
        return figures.jdk();
    }

    private List<AtomicLong> connect(Watchers watchers, BenchAccounts accounts) throws IOException {
        List<AtomicLong> seen = new ArrayList<>();
        for (int i = 0; i < all + single; i++) {
            seen.add(watchers.add("from=now" + (i < all ? "" : "&account_id=" + accounts.customer(i % ACCOUNTS))));
        }
        return seen;
    }

    /** The first second, in which watchers come or go, is not counted. */
    private void turn(BinaryLoad line, int measuredSeconds, Figures figures, String name) {
        RequestRate pace = new RequestRate((double) rate / BATCH);
        line.run(pace, TimeUnit.SECONDS.toNanos(1));
        Tally tally = line.run(pace, TimeUnit.SECONDS.toNanos(measuredSeconds));
        figures.number(name + "_per_s", tally.accepted() / measuredSeconds)
                .micros(name + "_p50_us", tally.latencies(), 50)
                .micros(name + "_p99_us", tally.latencies(), 99);
    }
}
