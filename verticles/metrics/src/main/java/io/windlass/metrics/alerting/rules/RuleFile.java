package io.windlass.metrics.alerting.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.edge.json.Lines;
import io.windlass.metrics.alerting.template.Template;
import io.windlass.metrics.alerting.template.TemplateException;
import io.windlass.metrics.alerting.template.TemplateScope;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Durations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads rule files of Prometheus: groups of rules, or one group alone. */
public final class RuleFile {

    private static final Set<String> RULE_MEMBERS =
            Set.of("alert", "record", "expr", "for", "keep_firing_for", "labels", "annotations");

    private static final List<String> GROUP_MEMBERS =
            List.of("name", "interval", "query_offset", "limit", "labels", "rules");

    private static final int WARNINGS_MAX = 100;

    private final String file;
    private final boolean isUpload;

    private RuleFile(String file, boolean isUpload) {
        this.isUpload = isUpload;
        this.file = file;
    }

    /**
     * The groups of a file.
     *
     * @throws AlertingException if one of them could not be evaluated
     */
    public static List<RuleGroup> parse(String file, String text) {
        JsonNode tree = tree(text);
        RuleFile reader = new RuleFile(file, true);
        List<RuleGroup> groups = new ArrayList<>();
        if (!tree.has("groups") && tree.path("rules").isEmpty()) {
            throw AlertingException.invalid("the body has no rules and no groups" + Lines.of(tree, "rules"));
        }
        if (tree.has("groups")) {
            Json.checkMembers(tree, List.of("groups"));
        }
        Set<String> names = new HashSet<>();
        for (JsonNode node : nodes(tree)) {
            Json.checkMembers(node, GROUP_MEMBERS);
            groups.add(reader.group(node));
            String name = node.path("name").asText("");
            if (tree.has("groups") && (name.isEmpty() || !names.add(name))) {
                throw refused("group \"" + name + "\"", "each group needs a name of its own" + Lines.of(node, "name"));
            }
        }
        return groups;
    }

    /** A file of comments has no groups. One without line breaks may have lost them to {@code curl -d}. */
    public static JsonNode tree(String text) {
        boolean isEmpty = text.contains("\n") && text.lines().allMatch(line -> line.matches("(---)?\\s*(#.*)?"));
        return Json.tree(isEmpty ? "groups: []" : text);
    }

    /** Tries the labels and annotations of the alerting rules on a sample alert. */
    public static List<String> warnings(List<RuleGroup> groups) {
        List<Series> found = List.of(new Series(Labels.EMPTY, new long[1], new double[] {1}));
        TemplateScope sample = new TemplateScope(Map.of(), 1, 0, query -> found);
        return groups.stream()
                .flatMap(group -> group.rules().stream())
                .filter(rule -> !rule.recording())
                .flatMap(rule -> Stream.concat(
                                rule.labels().entrySet().stream(), rule.annotations().entrySet().stream())
                        .flatMap(text -> Template.warning(Template.expand(text.getValue(), sample))
                                .map(why -> rule.alert() + ", " + text.getKey() + ": " + why)
                                .stream()))
                .limit(WARNINGS_MAX)
                .toList();
    }

    /** The groups of a file, or the file itself if it is one group. */
    public static List<JsonNode> nodes(JsonNode tree) {
        return tree.has("groups") ? items(tree, "groups") : List.of(tree);
    }

    private static List<JsonNode> items(JsonNode node, String member) {
        if (node.hasNonNull(member) && !node.get(member).isArray()) {
            throw AlertingException.invalid(member + " must be a list" + Lines.of(node, member));
        }
        List<JsonNode> items = new ArrayList<>();
        for (JsonNode item : node.path(member)) {
            if (item.isObject()) {
                items.add(item);
            } else if (!item.isNull()) {
                throw AlertingException.invalid(member + " must be a list of objects" + Lines.of(node, member));
            }
        }
        return items;
    }

    /** Parses a group from the log. A faulty template spoils its own text, not the whole group. */
    public static RuleGroup stored(String file, String text) {
        return new RuleFile(file, false).group(nodes(Json.tree(text)).get(0));
    }

    private RuleGroup group(JsonNode node) {
        String name = node.path("name").asText(file);
        String place = "group \"" + name + "\"";
        if (isUpload) {
            checkTypes(place, node);
        }
        try {
            return group(name, place, node);
        } catch (QueryException | TemplateException malformed) {
            throw refused(place, malformed.getMessage() + Lines.of(node, "labels"));
        }
    }

    private RuleGroup group(String name, String place, JsonNode node) {
        List<Rule> read = new ArrayList<>();
        for (JsonNode rule : items(node, "rules")) {
            read.add(rule(place + ", rule " + (read.size() + 1), rule, isUpload));
        }
        Map<String, String> labels = Json.texts(node.path("labels"));
        if (isUpload) {
            labels.values().forEach(Template::check);
        }
        return new RuleGroup(
                file,
                name,
                duration(place, node, "interval"),
                node.hasNonNull("query_offset") ? duration(place, node, "query_offset") : -1,
                0,
                node.path("limit").asInt(0),
                labels,
                numbered(read));
    }

    /** Numbers the rules that share a name. Equal rules get one number, and so the same alerts. */
    private static List<Rule> numbered(List<Rule> rules) {
        Map<String, Integer> counts = new HashMap<>();
        Map<Rule, Rule> firsts = new HashMap<>();
        List<Rule> numbered = new ArrayList<>();
        for (Rule rule : rules) {
            int before = counts.merge(rule.title(), 1, Integer::sum) - 1;
            numbered.add(firsts.computeIfAbsent(rule, first -> first.withNamesakes(before)));
        }
        return List.copyOf(numbered);
    }

    /**
     * One rule.
     *
     * @param place what a refusal begins with
     */
    public static Rule rule(String place, JsonNode node) {
        return rule(place, node, true);
    }

    private static Rule rule(String place, JsonNode node, boolean isUpload) {
        if (isUpload) {
            checkTypes(place, node);
        }
        String alert = node.path("alert").asText("");
        String recorded = node.path("record").asText("");
        String expression = node.path("expr").asText("");
        node.fieldNames().forEachRemaining(member -> {
            if (!RULE_MEMBERS.contains(member)) {
                throw refused(place, "field " + member + " not found in a rule" + Lines.of(node, member));
            }
        });
        if (alert.isEmpty() == recorded.isEmpty()) {
            throw refused(place, "one of 'record' or 'alert' must be set" + Lines.of(node, "alert"));
        }
        if (expression.isEmpty()) {
            throw refused(place, "field 'expr' must be set in rule" + Lines.of(node, "expr"));
        }
        try {
            Engine.check(expression);
            long hold = duration(place, node, "for");
            long keep = duration(place, node, "keep_firing_for");
            Map<String, String> annotations = Json.texts(node.path("annotations"));
            if (alert.isEmpty() && (hold > 0 || keep > 0 || !annotations.isEmpty())) {
                throw refused(
                        place,
                        "'for', 'keep_firing_for' and annotations need an alert rule" + Lines.of(node, "record"));
            }
            Map<String, String> labels = Json.texts(node.path("labels"));
            if (isUpload && !alert.isEmpty()) {
                labels.values().forEach(Template::check);
                annotations.values().forEach(Template::check);
            }
            return new Rule(alert, recorded, expression, hold, keep, labels, annotations, 0);
        } catch (QueryException malformed) {
            throw refused(place, "could not parse expression: " + malformed.getMessage() + Lines.of(node, "expr"));
        } catch (TemplateException malformed) {
            throw refused(place, malformed.getMessage() + Lines.of(node, "alert"));
        }
    }

    private static AlertingException refused(String place, String why) {
        return AlertingException.invalid(place + ": " + why);
    }

    /** Checks an uploaded group or rule. Releases have stored some with wrong types, which must go on running. */
    private static void checkTypes(String place, JsonNode node) {
        try {
            Section section = Section.of(node);
            section.checkLabels();
            List.of("name", "alert", "record", "expr").forEach(section::text);
            section.checkNames("record", section.text("record").stream().toList());
            section.checkNames(
                    "labels", List.copyOf(Json.texts(node.path("labels")).keySet()));
            if (node.path("labels").has(Labels.METRIC)) {
                section.unsupported("labels", "a rule cannot set " + Labels.METRIC);
            }
            section.refuseUnsupported();
            if (!section.text("limit").orElse("0").matches("[-+]?\\d+(\\.0)?")) {
                throw section.invalid("limit", "it has to be a whole number");
            }
        } catch (QueryException wrong) {
            throw refused(place, wrong.getMessage());
        }
    }

    private static long duration(String place, JsonNode node, String member) {
        try {
            return node.hasNonNull(member) ? Durations.millis(node.get(member).asText()) : 0;
        } catch (QueryException malformed) {
            throw refused(place, malformed.getMessage() + Lines.of(node, member));
        }
    }
}
