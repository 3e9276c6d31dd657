package io.windlass.perf.bench;

import com.sun.management.OperatingSystemMXBean;
import io.windlass.perf.bench.load.BinaryLoad;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.LocalCluster;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Scratch;
import io.windlass.perf.bench.load.Subject;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench elections}. */
@Command(
        name = "elections",
        description = {
            "Keeps three nodes busy that nothing befalls, and counts how often they elect",
            "a leader. A stall of a Raft thread at about that time explains an election."
        },
        mixinStandardHelpOptions = true)
final class ElectionsCommand implements Runnable {
    private static final int BATCH = 64;
    private static final int CONNECTIONS = 4;
    private static final int ACCOUNTS = 10_000;
    private static final int STRETCH_SECONDS = 10;
    private static final double FIRST_RATE = 50_000;
    private static final double MOST = 1.25;
    private static final double LEAST = 0.8;

    @Option(names = "--minutes", paramLabel = "N", description = "(${DEFAULT-VALUE})")
    private int minutes = 60;

    @Option(names = "--cpu", paramLabel = "SHARE", description = "how busy all processors are to be (${DEFAULT-VALUE})")
    private double busy = 0.8;

    private final OperatingSystemMXBean machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    /**
     * Counters summed over all nodes.
     *
     * @param term the highest term of any node
     * @param stalls the stalls of all Raft threads
     */
    private record Counts(double term, double stalls) {
        static Counts of(List<Subject> nodes) {
            return new Counts(
                    nodes.stream()
                            .mapToDouble(node -> node.meterMax("windlass_term"))
                            .max()
                            .orElse(0),
                    nodes.stream()
                            .mapToDouble(node -> node.meter("windlass_stalls_total"))
                            .sum());
        }
    }

    @Override
    public void run() {
        try (Scratch scratch = Scratch.make();
                LocalCluster cluster = new LocalCluster(scratch.path())) {
            cluster.run("start");
            List<Subject> nodes = cluster.nodes().stream()
                    .map(node -> Subject.at(cluster.client(node).api().address().getAuthority()))
                    .toList();
            measure(nodes, nodes.get(cluster.leader() - 1)).print(System.out);
            nodes.forEach(Subject::close);
        }
    }

    private Figures measure(List<Subject> nodes, Subject leader) {
        Funded funded = Funded.at(leader, ACCOUNTS);
        try (BinaryLoad line = new BinaryLoad(funded, BATCH, CONNECTIONS, CONNECTIONS)) {
            return measure(line, nodes);
        }
    }

    private Figures measure(BinaryLoad line, List<Subject> nodes) {
        int stretches = minutes * 60 / STRETCH_SECONDS;
        double rate = FIRST_RATE;
        double shares = 0;
        long accepted = 0;
        double unexplained = 0;
        Counts first = Counts.of(nodes);
        Counts before = first;
        boolean isStalled = false;
        machine.getCpuLoad();
        for (int i = 0; i < stretches; i++) {
            long nanos = TimeUnit.SECONDS.toNanos(STRETCH_SECONDS);
            accepted += line.run(new RequestRate(rate / BATCH), nanos).accepted();
            double share = machine.getCpuLoad();
            shares += share;
            rate *= Math.max(LEAST, Math.min(MOST, busy / share));
            Counts now = Counts.of(nodes);
            boolean wasStalled = isStalled;
            isStalled = now.stalls() > before.stalls();
            double terms = now.term() - before.term();
            if (terms > 0) {
                System.err.printf(
                        "%s %.0f elections at %.0f %% of all processors, %s%n",
                        Instant.now().truncatedTo(ChronoUnit.SECONDS),
                        terms,
                        100 * share,
                        isStalled || wasStalled ? "after a stall" : "not explained");
            }
            unexplained += isStalled || wasStalled ? 0 : terms;
            before = now;
        }
        return new Figures()
                .number("minutes", minutes)
                .number("cpu_share", shares / stretches)
                .number("transfers_per_s", accepted / (double) (stretches * STRETCH_SECONDS))
                .number("elections", before.term() - first.term())
                .number("stalls", before.stalls() - first.stalls())
                .number("unexplained", unexplained)
                .jdk();
    }
}
