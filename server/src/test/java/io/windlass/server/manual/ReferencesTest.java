package io.windlass.server.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.edge.http.pages.ProblemPages;
import io.windlass.edge.request.ProblemKind;
import io.windlass.features.wallet.history.EventTypes;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.MessageType;
import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.it.harness.Project;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's references of error codes, event types and meters follow the code. */
class ReferencesTest {
    private static final int OWN_COLUMN = 2;
    private static final int PEER_COLUMN = 4;
    private static final Pattern EVENT = Pattern.compile("(?m)^\\| `(.*?)` \\| (.+) \\|$");

    @Test
    void everyErrorCodeIsListed() throws IOException {
        List<ProblemKind> common = ProblemKind.ofTheEdge();
        StringBuilder page = new StringBuilder(codes(common.stream()));
        for (Feature<?> feature : Features.all()) {
            page.append(heading(feature));
            page.append(codes(ProblemPages.kinds(feature).stream().filter(one -> !common.contains(one))));
        }
        ManualPages.assertGenerated("errors", "## All systems\n\n", page.toString());
    }

    /** The code declares the names; the page keeps the sentence that it has for each. */
    @Test
    void everyEventTypeIsListedAndExplained() throws IOException {
        Map<String, String> meanings = new TreeMap<>();
        EVENT.matcher(ManualPages.read("events")).results().forEach(row -> meanings.put(row.group(1), row.group(2)));
        StringBuilder page = new StringBuilder();
        for (Feature<?> feature : Features.all()) {
            if (!OptionalParts.webhookEvents(feature).isEmpty()) {
                page.append(heading(feature)).append("| event | is sent when |\n|---|---|\n");
                for (String name : OptionalParts.webhookEvents(feature)) {
                    page.append(row(code(name), meanings.getOrDefault(name, "")));
                }
            }
        }
        page.append("\n## Log events\n\n")
                .append("Without business events in `types`, the [event stream](history.md#events)")
                .append(" shows the wallet's log, which has these types:\n\n")
                .append(list(EventTypes.ALL.stream().map(MessageType::name)));
        ManualPages.assertGenerated("events", "in the code.\n", page.toString());
        assertFalse(page.toString().contains("|  |"), "say in events.md when each event is sent");
    }

    @Test
    void theStreamKnowsEveryAnnouncedEvent() {
        Field<?> types = Features.all().stream()
                .flatMap(one -> one.endpoints().stream())
                .filter(one -> one.path().equals("/v1/events"))
                .flatMap(one -> one.fields().stream())
                .filter(one -> one.name().equals("types"))
                .findFirst()
                .orElseThrow();
        Features.all().stream()
                .flatMap(one -> OptionalParts.webhookEvents(one).stream())
                .forEach(name -> assertEquals(Read.good(Optional.of(name)), types.read(name)));
    }

    @Test
    void everyMeterIsListed() throws IOException {
        StringBuilder page = new StringBuilder("This table is generated from the code.\n\n");
        page.append("| meter | type | labels | meaning |\n|---|---|---|---|\n");
        DeclaredMeters.all().forEach((name, meter) -> {
            String labels = String.join(", ", meter.labels());
            page.append(row(code(name), meter.type(), labels, meter.help()));
        });
        ManualPages.assertGenerated("meters", "## All meters\n\n", page.toString());
    }

    @Test
    void sizingIsComputedFromTheReport() throws IOException {
        List<String> report = Files.readAllLines(Project.root().resolve("perf/results/current.md"));
        String rows = processors(report, "transfers in binary batches", "binary batches, one node")
                + processors(report, "single transfers by HTTP,", "single requests, one node")
                + processors(report, "real transfers", "the same with a key, text ids and descriptions")
                + processors(report, "single transfers by HTTP between", "single requests, three nodes together")
                + processors(report, "transfers with 3 partitions", "the same with 3 partitions")
                + busiestNode(report)
                + ceilings(ManualPages.sagaCost());
        ManualPages.assertGenerated("sizing", "for 1,000,000 |\n|---|---:|---:|\n", rows);
    }

    private static String ceilings(double sagaCost) {
        StringBuilder text = new StringBuilder("""

                ## Partitions on their own machines

                This is a **computed ceiling** for batches, against the rate of one partition. It gives each leader an
                event loop of its own, and leaves out the network and the followers. With N partitions and a share S of
                Sagas, it is N / (1 + S x (R - 1)). R is the cost of a Saga in local transfers, from the
                [current figures](../../perf/results/current.md#wallet).

                | partitions | random accounts: S = 1 - 1 / N | with affinities: S = 0.1 |
                |---|---:|---:|
                """);
        for (int partitions : List.of(3, 6, 12)) {
            text.append(row(
                    String.valueOf(partitions),
                    String.format(Locale.ROOT, "%.1f", partitions / (1 + (1 - 1.0 / partitions) * (sagaCost - 1))),
                    String.format(Locale.ROOT, "%.1f", partitions / (1 + 0.1 * (sagaCost - 1)))));
        }
        return text.toString();
    }

    /** A row of Sizing, from the first processor time that follows {@code load} in the report. */
    private static String processors(List<String> report, String load, String title) {
        String cost = report.stream()
                .dropWhile(line -> !line.startsWith("| " + load))
                .filter(line -> line.startsWith("| processor seconds"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the report has no processor time for " + load));
        return sized(cost, OWN_COLUMN, title);
    }

    private static String busiestNode(List<String> report) {
        String cost = report.stream()
                .filter(line -> line.startsWith("| the busiest node's time"))
                .findFirst()
                .orElseThrow();
        return sized(cost, PEER_COLUMN, "the busiest of three nodes, 1,024 connections")
                + sized(cost, OWN_COLUMN, "the busiest of six nodes, 1,024 connections");
    }

    private static String sized(String cost, int column, String title) {
        if (cost.contains("not measured")) {
            return row(title, "not measured", "");
        }
        double forMillion = 2 * Double.parseDouble(cost.split("\\|", -1)[column].replace(",", ""));
        return row(
                cost.contains("unsteady") ? title + ", unsteady" : title,
                String.format(Locale.ROOT, "%.2f", forMillion / 100),
                String.format(Locale.ROOT, "%,.0f", Math.ceil(forMillion)));
    }

    /** A table of codes, then those whose title only repeats the code. */
    private static String codes(Stream<ProblemKind> kinds) {
        Map<Boolean, List<ProblemKind>> byInvalid = kinds.distinct()
                .sorted(Comparator.comparing(ProblemKind::code))
                .collect(Collectors.partitioningBy(ReferencesTest::isInvalidRequest));
        StringBuilder text = new StringBuilder();
        text.append("| code | status | meaning | outcome | retry |\n|---|---|---|---|---|\n");
        byInvalid.get(false).stream()
                .collect(Collectors.groupingBy(ProblemKind::code, TreeMap::new, Collectors.toList()))
                .forEach((name, same) -> text.append(row(
                        code(name),
                        either(same, kind -> Integer.toString(kind.status())),
                        either(same, ProblemKind::title),
                        either(same, ProblemKind::outcome),
                        either(same, ProblemKind::retry))));
        if (!byInvalid.get(true).isEmpty()) {
            text.append("\nAn invalid request gets status 400 and one of these codes: ");
            text.append(list(byInvalid.get(true).stream().map(ProblemKind::code)));
        }
        return text.toString();
    }

    /** The values that the kinds of one code have in a column. */
    private static String either(List<ProblemKind> kinds, Function<ProblemKind, Object> column) {
        return kinds.stream().map(column).map(String::valueOf).distinct().collect(Collectors.joining(" or "));
    }

    private static boolean isInvalidRequest(ProblemKind kind) {
        return kind.status() == 400 && kind.equals(ProblemKind.ofMalformed(kind.code()));
    }

    private static String heading(Feature<?> feature) {
        String name = feature.name();
        return "\n## " + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1) + "\n\n";
    }

    private static String list(Stream<String> names) {
        return names.distinct().sorted().map(ReferencesTest::code).collect(Collectors.joining(",\n", "", ".\n"));
    }

    private static String row(String... cells) {
        return Stream.of(cells)
                .map(cell -> cell.replaceAll("[|*<]", "\\\\$0"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String code(String name) {
        return "`" + name + "`";
    }
}
