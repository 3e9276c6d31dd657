package io.windlass.server.it.sameness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.it.sameness.DrawnProgram.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Takes the differences that {@code partitions.md} lists out of the answers of one node. */
final class AllowedDifferences {
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
    private static final Pattern POSITION = Pattern.compile("(?<![\\w:])\\d+:\\d+(,\\d+:\\d+)*(?![\\w:])");

    /** The programs choose their own times in the year 2099, and those are compared. */
    private static final Pattern TIME = Pattern.compile("(?!2099)\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:\\d+");

    /** The programs have this word in the ids of their striped accounts. */
    static final String BANK = "bank";

    private final String table =
            ManualPages.read("partitions").split("## What may differ\n", 2)[1].split("\n## ", 2)[0];
    private final List<String> positions = row("positions");
    private final List<String> drawn = row("ids and secrets");
    private final List<String> steps = row("steps");
    private final List<String> unordered = row("order");
    private final List<String> striped = row("stripes");
    private final List<String> captures = row("a capture");
    private final Pattern drawnIds = Pattern.compile(drawn.stream()
            .filter(word -> word.matches(".*[_:]"))
            .collect(Collectors.joining("|", "\\b(", ")\\d[\\d_]*")));
    private final Set<Integer> roundsWithBank = new HashSet<>();
    private final Map<String, String> aliases = new LinkedHashMap<>();

    AllowedDifferences() throws IOException {}

    private List<String> row(String subject) {
        String row = table.lines()
                .filter(line -> line.startsWith("| " + subject))
                .findFirst()
                .orElseThrow();
        return QUOTED.matcher(row).results().map(found -> found.group(1)).toList();
    }

    JsonNode without(Line line, ObjectNode answer) {
        if (steps.stream().anyMatch(line::isOf)) {
            answer.remove("body");
        }
        if (line.toString().contains(BANK)) {
            roundsWithBank.add(line.round());
        }
        if (line.path().endsWith("/capture") && answer.get("body") instanceof ObjectNode body) {
            body.remove(captures);
        }
        if (line.path().endsWith("/journal") && answer.get("body") instanceof ArrayNode lines) {
            // Each step repeats the head of its entry, so the postings are compared.
            lines.removeIf(one -> !one.asText().startsWith(" ")
                    || steps.contains(one.asText().strip().split(" ", 2)[0]));
        }
        if (line.path().endsWith("/statement") && answer.at("/body/rows") instanceof ArrayNode rows) {
            sortLegs(rows);
        }
        if (!line.isRead()) {
            drawn.forEach(member -> answer.findValuesAsText(member).stream()
                    .filter(value -> !value.equals("null"))
                    .forEach(value -> aliases.putIfAbsent(value.replaceFirst("^http.*/", ""), member + line.round())));
        }
        return cleaned(line, answer, unordered.stream().anyMatch(line::isOf));
    }

    /** Partitions post the legs of one group in any order, and the balances between them follow that order. */
    static void sortLegs(ArrayNode rows) {
        Map<String, List<ObjectNode>> byId = new LinkedHashMap<>();
        for (JsonNode row : rows) {
            byId.computeIfAbsent(row.path("transaction_id").asText(), id -> new ArrayList<>())
                    .add((ObjectNode) row);
        }
        rows.removeAll();
        for (List<ObjectNode> legs : byId.values()) {
            if (legs.size() > 1) {
                legs.forEach(leg -> leg.remove("balance_after"));
                legs.sort(Comparator.comparingInt(leg -> leg.path("leg").asInt()));
            }
            rows.addAll(legs);
        }
    }

    private JsonNode cleaned(Line line, JsonNode value, boolean isUnordered) {
        if (value instanceof ObjectNode object) {
            object.remove(positions).remove(steps);
            if (object.path("type").asText().matches("([A-Z][a-z]+)+") && object.has("time")) {
                object.remove("type");
            }
            if (roundsWithBank.contains(line.round())
                    || object.path("account_id").asText().contains(BANK)) {
                object.remove(striped);
            }
            object.properties().forEach(member -> member.setValue(cleaned(line, member.getValue(), isUnordered)));
        } else if (value instanceof ArrayNode array) {
            List<JsonNode> items = new ArrayList<>();
            array.forEach(item -> items.add(cleaned(line, item, false)));
            if (isUnordered) {
                items.sort(Comparator.comparing(JsonNode::toString));
            }
            array.removeAll().addAll(items);
        }
        return value.isTextual() ? TextNode.valueOf(cleaned(value.asText())) : value;
    }

    private String cleaned(String original) {
        String text = original;
        for (Map.Entry<String, String> alias : aliases.entrySet()) {
            text = text.replace(alias.getKey(), alias.getValue());
        }
        text = drawnIds.matcher(text).replaceAll("$1");
        text = TIME.matcher(text).replaceAll("TIME");
        text = ADDRESS.matcher(text).replaceAll("ADDRESS");
        return POSITION.matcher(text).replaceAll("POSITION");
    }
}
