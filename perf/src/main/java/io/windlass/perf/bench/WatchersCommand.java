package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BenchAccounts;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.BinaryLoad;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.LoadOptions;
import io.windlass.perf.bench.load.Stretch;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Tally;
import io.windlass.perf.bench.load.TargetOption;
import io.windlass.perf.bench.load.Watchers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench watchers}. */
@Command(
        name = "watchers",
        description = {
            "Sends transfers at a fixed rate, in turns to a node without and one with watchers of its",
            "events, and compares the latency of the transfers. *_behind is the number of events",
            "that the slowest watcher of everything lacked when the load ended."
        },
        mixinStandardHelpOptions = true)
final class WatchersCommand implements Runnable {
    private static final int ACCOUNTS = 10_000;
    private static final int BATCH = 64;
    private static final int CONNECTIONS = 16;
    private static final int WARM_UPS_MAX = 4;
    private static final List<Integer> RAMP = List.of(8, 4, 2);

    @Mixin
    private TargetOption target;

    @Option(names = "--alone", paramLabel = "host:port", description = "like --target, for the node without watchers")
    private String alone = "";

    @Option(names = "--all", paramLabel = "N", description = "watchers of everything (${DEFAULT-VALUE})")
    private int all = 2;

    @Option(names = "--single", paramLabel = "N", description = "of one account each (${DEFAULT-VALUE})")
    private int single = 1_000;

    @Option(names = "--rate", paramLabel = "N", description = "transfers a second (${DEFAULT-VALUE})")
    private int rate = 50_000;

    @Option(names = "--seconds", paramLabel = "N", description = "of each turn (${DEFAULT-VALUE})")
    private int seconds = 30;

    @Option(
            names = "--warmup",
            paramLabel = "N",
            description = "seconds, and up to 3 times more until warm (${DEFAULT-VALUE})")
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
        try (Subject twin = Subject.at(alone);
                BinaryLoad twinLine = new BinaryLoad(Funded.at(twin, ACCOUNTS), BATCH, CONNECTIONS, 1);
                BinaryLoad line = new BinaryLoad(funded, BATCH, CONNECTIONS, 1);
                Watchers watchers = new Watchers(new InetSocketAddress(
                        subject.address().host(), subject.address().port()))) {
            List<AtomicLong> seen = connect(watchers, funded.accounts());
            // Streams that a cold node leaves behind would read the log for the whole run.
            for (int divisor : RAMP) {
                load(subject, line, Math.max(1, rate / divisor), (warmup + 1) / 2);
            }
            boolean isWarm = false;
            for (int i = 0; i < WARM_UPS_MAX && !isWarm; i++) {
                boolean isTwinWarm = turn(twin, twinLine, warmup, figures, "warmup_alone");
                isWarm = turn(subject, line, warmup, figures, "warmup_watched") && isTwinWarm;
            }
            figures.text("warm", Boolean.toString(isWarm));
            for (int round = 1; round <= rounds; round++) {
                String name = "round" + round;
                turn(twin, twinLine, seconds, figures, name + "_alone");
                long bytes = watchers.bytes();
                turn(subject, line, seconds, figures, name + "_watched");
                OptionalLong slowest =
                        seen.stream().limit(all).mapToLong(AtomicLong::get).min();
                slowest.ifPresent(at -> figures.number(name + "_behind", subject.sequence() - at));
                figures.number(
                                name + "_served_watchers",
                                seen.stream().filter(at -> at.get() > 0).count())
                        .number(name + "_bytes", watchers.bytes() - bytes);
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

    /** Measures after a first second; returns whether the node was warm. */
    private boolean turn(Subject node, BinaryLoad line, int measuredSeconds, Figures figures, String name) {
        Stretch stretch = load(node, line, rate, measuredSeconds);
        Tally tally = stretch.tally();
        figures.number(name + "_per_s", tally.accepted() / measuredSeconds)
                .micros(name + "_p50_us", tally.latencies(), 50)
                .micros(name + "_p99_us", tally.latencies(), 99)
                .number(name + "_compilers_percent", stretch.costs().compilersPercent());
        return stretch.costs().isWarm();
    }

    private static Stretch load(Subject node, BinaryLoad line, int perSecond, int measuredSeconds) {
        LoadOptions options = new LoadOptions();
        options.rate = Integer.toString(perSecond);
        options.warmup = 1;
        options.seconds = measuredSeconds;
        return Stretch.run(line, options, BATCH, node);
    }
}
