package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BenchClient;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.LocalCluster;
import io.windlass.perf.bench.load.Scratch;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench failover}. */
@Command(
        name = "failover",
        description = {
            "Kills the leader of three nodes again and again (kill -9), and tells how long",
            "it takes until another one accepts a write. Each one is back before the next one dies."
        },
        mixinStandardHelpOptions = true)
final class FailoverCommand implements Runnable {
    private static final int WRITES_BETWEEN = 200;
    private static final double MICROS_PER_MILLI = 1e3;
    private static final int DIGITS = 3;

    @Option(names = "--trials", paramLabel = "N", description = "leaders killed (${DEFAULT-VALUE})")
    private int trials = 200;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "keeps the nodes' data and logs there; without it they are removed")
    private Path directory;

    private final Histogram micros = new Histogram(DIGITS);
    private int transfers;

    @Override
    public void run() {
        if (directory == null) {
            try (Scratch scratch = Scratch.make()) {
                measure(scratch.path());
            }
        } else {
            measure(directory.toAbsolutePath());
        }
        figures().print(System.out);
        micros.outputPercentileDistribution(System.out, 1, MICROS_PER_MILLI);
    }

    private void measure(Path place) {
        try (LocalCluster cluster = new LocalCluster(place)) {
            cluster.run("start");
            open(cluster, "bank", "external");
            open(cluster, "alice", "customer");
            for (int trial = 1; trial <= trials; trial++) {
                for (int i = 0; i < WRITES_BETWEEN; i++) {
                    pay(cluster, List.of(1 + i % cluster.nodes().size()));
                }
                int leader = cluster.leader();
                long nanos = withoutLeader(cluster, leader);
                micros.recordValue(TimeUnit.NANOSECONDS.toMicros(nanos));
                System.err.printf(
                        "%s trial %d: %d ms without node %d%n",
                        Instant.now().truncatedTo(ChronoUnit.MILLIS),
                        trial,
                        TimeUnit.NANOSECONDS.toMillis(nanos),
                        leader);
                cluster.run("restart", Integer.toString(leader));
            }
        }
    }

    /** The time until another node accepts a request after the kill. */
    private long withoutLeader(LocalCluster cluster, int leader) {
        List<Integer> others =
                cluster.nodes().stream().filter(node -> node != leader).toList();
        long begin = System.nanoTime();
        cluster.kill(leader);
        return pay(cluster, others) - begin;
    }

    private long pay(LocalCluster cluster, List<Integer> nodes) {
        transfers++;
        String json = "{\"from_account\":\"bank\",\"to_account\":\"alice\",\"amount\":\"0.01\","
                + "\"currency\":\"USD\",\"transaction_id\":\"f-"
                + transfers
                + "\"}";
        return BenchClient.untilAccepted(nodes.stream().map(cluster::client).toList(), "POST", "/v1/transfers", json);
    }

    private void open(LocalCluster cluster, String account, String kind) {
        BenchClient.untilAccepted(
                List.of(cluster.client(1)),
                "PUT",
                "/v1/accounts/" + account,
                "{\"currency\":\"USD\",\"kind\":\"" + kind + "\"}");
    }

    private Figures figures() {
        return new Figures()
                .number("trials", micros.getTotalCount())
                .number("p50_ms", micros.getValueAtPercentile(50) / MICROS_PER_MILLI)
                .number("p99_ms", micros.getValueAtPercentile(99) / MICROS_PER_MILLI)
                .number("max_ms", micros.getMaxValue() / MICROS_PER_MILLI)
                .number("writes", transfers)
                .jdk();
    }
}
