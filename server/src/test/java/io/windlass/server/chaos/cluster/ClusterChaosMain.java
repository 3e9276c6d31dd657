package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/**
 * {@code scripts/chaos --nodes 3}. Exit codes: 0 nothing was found, 1 something was, 2 wrong
 * arguments.
 */
public final class ClusterChaosMain {
    private static final String USAGE = """
            usage: scripts/chaos --nodes 3 [--minutes M | --cycles N | --sick ROUNDS | --cuts ROUNDS] [--seed S]
                                 [--period SECONDS] [--partitions N (1)] [--customers N (120, 2.5 requests/s each)]
            An accident befalls three nodes under load every 30 seconds, for M minutes (30); or N
            times one or two are killed. Then all nodes are compared with what clients know.\
            """;

    private static final Map<String, Long> USUAL = Map.of(
            "--nodes",
            3L,
            "--minutes",
            30L,
            "--cycles",
            0L,
            "--sick",
            0L,
            "--cuts",
            0L,
            "--grow",
            0L,
            "--period",
            30L,
            "--partitions",
            1L,
            "--customers",
            120L);

    private ClusterChaosMain() {}

    /** Runs a campaign and prints its report; accidents go to standard error as they come. */
    public static void main(String[] arguments) throws Exception {
        Map<String, Long> options = Invocation.read(arguments, USUAL, USAGE);
        System.exit(run(options) ? 0 : 1);
    }

    private static Plan plan(Map<String, Long> options) {
        if (options.get("--sick") > 0) {
            return Plan.sickness(Math.toIntExact(options.get("--sick")));
        }
        Duration period = Duration.ofSeconds(options.get("--period"));
        if (options.get("--cuts") > 0) {
            return Plan.cuts(Math.toIntExact(options.get("--cuts")), period);
        }
        int cycles = Math.toIntExact(options.get("--cycles"));
        Duration length = Duration.ofMinutes(options.get("--minutes"));
        return cycles > 0 ? Plan.kills(cycles) : Plan.of(length, period);
    }

    private static boolean run(Map<String, Long> options) throws Exception {
        System.out.printf(
                "date=%s commit=%s processors=%d jdk=%s%n",
                LocalDate.now(ZoneOffset.UTC),
                System.getProperty("commit", "unknown"),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version());
        Instant start = Instant.now();
        Path directory = Files.createTempDirectory("windlass-chaos-");
        boolean passed = false;
        try (Campaign campaign = new Campaign(
                directory,
                options.get("--seed"),
                Math.toIntExact(options.get("--partitions")),
                Math.toIntExact(options.get("--customers")))) {
            try {
                if (options.get("--grow") > 0) {
                    campaign.grow(ClusterChaosMain::say);
                } else {
                    campaign.run(plan(options), ClusterChaosMain::say);
                }
                passed = campaign.findings().isEmpty();
            } catch (IOException | RuntimeException | AssertionError e) {
                say(e.toString());
            }
            campaign.findings().forEach(finding -> say(finding.toString()));
            Report.print(System.out, campaign);
        }
        System.out.printf(
                "passed=%s nodes=3 partitions=%d seed=%d seconds=%d%n",
                passed,
                options.get("--partitions"),
                options.get("--seed"),
                Duration.between(start, Instant.now()).toSeconds());
        if (passed) {
            remove(directory);
        } else {
            say("the data and logs are kept, but for those of a node in memory: " + directory);
        }
        return passed;
    }

    private static void say(String line) {
        System.err.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line);
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
