package io.windlass.server.chaos.storm;

import io.windlass.server.chaos.Invocation;
import io.windlass.server.production.ProductionCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/** {@code scripts/chaos storm}. Exit codes: 0 nothing was found, 1 something was, 2 no run. */
public final class StormMain {
    private static final String USAGE = """
            usage: scripts/chaos storm [WORKLOAD...] [--nodes 1|3] [--seconds N]
            Each storm lasts N seconds (12). Three nodes end with a storm of connections and a restart.
            Workloads: history reports downloads singles connections batches uploads websockets redis kafka""";

    private StormMain() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        List<String> names = Arrays.stream(arguments)
                .takeWhile(word -> !word.startsWith("-"))
                .toList();
        String[] rest = Arrays.copyOfRange(arguments, names.size(), arguments.length);
        long nodes = String.join(" ", rest).contains("--nodes 3") ? 3 : 1;
        Map<String, Long> options = Invocation.read(rest, Map.of("--nodes", nodes, "--seconds", 12L), USAGE);
        Path directory = Files.createTempDirectory("windlass-storm-");
        List<Outcome> outcomes = List.of();
        try (ProductionCluster cluster = new ProductionCluster(directory)) {
            List<Workload> workloads = new Workloads(cluster)
                    .all().stream()
                            .filter(one -> names.isEmpty() || names.contains(one.name()))
                            .toList();
            if (workloads.size() >= names.size()) {
                outcomes = run(cluster, workloads, (int) nodes, Duration.ofSeconds(options.get("--seconds")));
            }
        } finally {
            Utils.delete(directory.toFile());
        }
        if (outcomes.isEmpty()) {
            System.err.println(USAGE);
            System.exit(2);
        }
        System.exit(report(outcomes) ? 0 : 1);
    }

    private static List<Outcome> run(ProductionCluster cluster, List<Workload> workloads, int nodes, Duration length)
            throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        try (Storm storm = new Storm(cluster, nodes, length)) {
            for (Workload workload : workloads) {
                outcomes.add(printed(storm.run(workload, false)));
            }
            for (Workload workload : workloads) {
                if (nodes > 1 && workload.habit() == Workload.Habit.RECONNECT) {
                    outcomes.add(printed(storm.run(workload, true)));
                }
            }
        }
        return outcomes;
    }

    private static Outcome printed(Outcome outcome) {
        System.out.println(outcome.line());
        return outcome;
    }

    /** Returns whether all is well. */
    private static boolean report(List<Outcome> outcomes) {
        List<String> misses =
                outcomes.stream().flatMap(one -> one.misses().stream()).toList();
        misses.forEach(System.err::println);
        long lost = outcomes.stream()
                .mapToLong(one -> Math.max(0, -one.surplusCents()))
                .sum();
        long doubled = outcomes.stream()
                .mapToLong(one -> Math.max(0, one.surplusCents()))
                .sum();
        System.out.printf("lost=%d doubled=%d missed=%d%n", lost, doubled, misses.size());
        return lost == 0 && doubled == 0 && misses.isEmpty();
    }
}
