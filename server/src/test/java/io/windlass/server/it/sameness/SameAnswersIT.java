package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Splits;
import io.windlass.server.it.sameness.DrawnProgram.Line;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends each line of a {@link DrawnProgram} to a node with one partition, to one with four, and to one that splits.
 * Every route and Redis command of {@code money} and {@code live} must succeed in it, so a new one needs a story.
 */
class SameAnswersIT {
    private static final int POLLS_MAX = 200;

    private final Set<String> faults = new LinkedHashSet<>();
    private final Set<String> succeeded = new TreeSet<>();
    private final Map<ComparedNode, AllowedDifferences> allowed = new HashMap<>();

    @TempDir
    private Path directory;

    @Seeds(1)
    void aProgramGetsTheSameAnswersOnOnePartitionOnFourAndAcrossSplits(long seed) throws IOException {
        List<Line> program = new DrawnProgram(seed).withSplits();
        boolean isInOneHour = run(program, directory.resolve("first"));
        if (!isInOneHour && !faults.isEmpty()) {
            // The nodes may have counted one request in different hours or days.
            faults.clear();
            run(program, directory.resolve("second"));
        }
        assertEquals("", faults.stream().limit(10).collect(Collectors.joining("\n")));
    }

    /** Returns whether the program has begun and ended in the same hour. */
    private boolean run(List<Line> program, Path data) throws IOException {
        try (ComparedNode one = start(data.resolve("one"), 1);
                ComparedNode four = start(data.resolve("four"), 4);
                ComparedNode split = start(data.resolve("split"), 1)) {
            List<ComparedNode> nodes = List.of(one, four, split);
            for (ComparedNode node : nodes) {
                allowed.put(node, new AllowedDifferences());
            }
            Instant hour = one.now().truncatedTo(ChronoUnit.HOURS);
            Set<String> routes = routes(one.client());
            for (Line line : program) {
                if (line.method().equals("SPLIT")) {
                    Splits.split(split.client(), line.target(), 2 * Splits.count(split.client(), line.target()));
                } else if (line.method().equals("RESTART")) {
                    for (ComparedNode node : nodes) {
                        node.restart(line.target());
                    }
                } else {
                    count(line, compare(line, nodes), routes);
                }
            }
            routes.stream()
                    .filter(route -> !succeeded.contains(route))
                    .forEach(route -> faults.add("no story succeeds with " + route));
            return hour.equals(one.now().truncatedTo(ChronoUnit.HOURS));
        }
    }

    private static ComparedNode start(Path data, int partitions) throws IOException {
        List<String> settings =
                List.of("groups.money.partitions=" + partitions, "groups.live.partitions=" + partitions);
        return new ComparedNode(data, Optional.empty(), settings, "");
    }

    /** Repeats a read while work in the background may change it, but waits no longer once the test has failed. */
    private JsonNode compare(Line line, List<ComparedNode> nodes) {
        AtomicInteger polls = new AtomicInteger(line.isRead() && faults.isEmpty() ? POLLS_MAX : 0);
        List<JsonNode> answers = Await.until(
                () -> nodes.parallelStream()
                        .map(node -> allowed.get(node).without(line, node.answer(line)))
                        .toList(),
                all -> Set.copyOf(all).size() == 1 || polls.getAndDecrement() == 0);
        if (Set.copyOf(answers).size() > 1 || !answers.get(0).path("final").asBoolean()) {
            faults.add(line + excerpts(answers));
        }
        return answers.get(0);
    }

    /** The answers around their first difference. */
    private static String excerpts(List<JsonNode> answers) {
        List<String> texts = answers.stream().map(JsonNode::toString).toList();
        int first = texts.stream()
                .mapToInt(
                        text -> Arrays.mismatch(text.toCharArray(), texts.get(0).toCharArray()))
                .filter(index -> index >= 0)
                .min()
                .orElse(0);
        return "%n  one:   %.300s%n  four:  %.300s%n  split: %.300s"
                .formatted(texts.stream()
                        .map(text -> text.substring(Math.max(0, first - 100)))
                        .toArray());
    }

    private void count(Line line, JsonNode answer, Set<String> routes) {
        if (line.method().equals("REDIS")) {
            String[] commands = line.target().split("; ", -1);
            for (int i = 0; i < commands.length; i++) {
                if (!answer.path("body").path(i).asText().matches("-.*|\\+QUEUED")) {
                    succeeded.add(commands[i].split(" ", 2)[0]);
                }
            }
        } else if (answer.path("http").asInt() < 400) {
            // A literal segment sorts before a parameter, and wins as in the router.
            routes.stream()
                    .filter(route -> route.startsWith(line.method() + " ") && line.isOf(route.split(" ", 2)[1]))
                    .findFirst()
                    .ifPresent(succeeded::add);
        }
    }

    private static Set<String> routes(Client node) {
        Set<String> routes = new TreeSet<>();
        JsonNode paths = node.get("/openapi.json").expect(200).json().path("paths");
        for (Feature<?> feature : Features.all()) {
            if (List.of("money", "live").contains(feature.group())) {
                OptionalParts.respCommands(feature).forEach(command -> routes.add(command.name()));
                paths.properties()
                        .forEach(path -> path.getValue().properties().stream()
                                .filter(method ->
                                        method.getValue().at("/tags/0").asText().equals(feature.name()))
                                .forEach(method ->
                                        routes.add(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey())));
            }
        }
        return routes;
    }
}
