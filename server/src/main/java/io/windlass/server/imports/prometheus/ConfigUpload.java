package io.windlass.server.imports.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Uploads the files of Prometheus and Alertmanager, and the files that they name. */
final class ConfigUpload {
    static final String PROMETHEUS = "/v1/prometheus-config";

    private static final String RULES = "/v1/alert-rules";
    private static final String TEMPLATES = "/v1/alert-templates";
    private static final String YAML = "application/yaml";
    private static final String JOBS = "scrape_configs";
    private static final String RELABELING = "alert_relabel_configs";
    private static final int NAME_CHARS_MAX = 64;
    private static final Pattern WHOLE_BOUND =
            Pattern.compile("(?<=[{,\\s])(le|quantile) *(=|!=) *(\\\\?\"|'{1,2})(-?\\d{1,6})\\3");

    private final PatientNode node;
    private final MoveReport report;
    private final String options;
    private final boolean prunes;

    /** The configurations that have a pattern without a file. */
    private final Set<Path> incomplete = new HashSet<>();

    ConfigUpload(PatientNode node, MoveReport report, PrometheusOptions options) {
        this.prunes = options.prunes;
        this.node = node;
        this.report = report;
        this.options = "?skip_unsupported=" + options.skipsUnsupported;
    }

    void alertmanager(ConfigFile file) throws IOException, InterruptedException {
        Consumer<String> warnings = report.warningsOf(file.path());
        file.inline("global", warnings);
        file.inline("receivers", warnings);
        List<Path> templates = files(file, "templates");
        Set<String> names = new HashSet<>();
        for (Path template : templates) {
            String name = template.getFileName().toString();
            if (!names.add(name) || !name.equals(safe(name))) {
                throw new IOException(template + ": give it a name of its own, of letters, digits and . - _");
            }
            PatientNode.check(template.toString(), putFile(TEMPLATES + "/" + name, template));
        }
        JsonObject answer = put("/v1/alertmanager-config", file);
        report.uploaded(
                file.path(),
                answer,
                new JsonObject()
                        .put("routes", answer.getValue("routes"))
                        .put("receivers", answer.getValue("receivers"))
                        .put("templates", templates.size()));
        for (String name : members(get(TEMPLATES), "templates")) {
            if (!names.contains(name)) {
                other(file.path(), TEMPLATES + "/" + name);
            }
        }
    }

    /**
     * Makes a {@code prometheus.yml} independent of other files, and has the node check it.
     *
     * @param hasRoutes whether the node takes the place of its Alertmanager
     * @return its rule files by their names on the node
     */
    Map<String, Path> prepare(ConfigFile file, boolean hasRoutes) throws IOException, InterruptedException {
        Consumer<String> warnings = report.warningsOf(file.path());
        file.inline(JOBS, warnings);
        for (Path path : file.files("scrape_config_files", warnings)) {
            ConfigFile more = ConfigFile.read(path);
            more.inline(JOBS, warnings);
            JsonNode known = file.tree().hasNonNull(JOBS)
                    ? file.tree().get(JOBS)
                    : file.tree().putArray(JOBS);
            if (more.tree().size() > 1
                    || !(known instanceof ArrayNode all)
                    || !(more.tree().path(JOBS) instanceof ArrayNode jobs)) {
                throw new IOException(path + " may have only the list " + JOBS);
            }
            all.addAll(jobs);
        }
        Map<String, Path> rules = named(files(file, "rule_files"));
        file.tree().remove(List.of("scrape_config_files", "rule_files"));
        if (hasRoutes && file.tree().get("alerting") instanceof ObjectNode alerting) {
            keepRelabeling(file.path(), alerting);
            alerting.remove("alertmanagers");
        }
        put(PROMETHEUS + options + "&dry_run=true", file);
        return rules;
    }

    private List<Path> files(ConfigFile file, String member) throws IOException {
        return file.files(member, report.warningsOf(file.path()).andThen(miss -> incomplete.add(file.path())));
    }

    /** Prometheus applies the relabeling of an Alertmanager after the common one. */
    private static void keepRelabeling(Path file, ObjectNode alerting) throws IOException {
        Set<JsonNode> lists = new HashSet<>();
        alerting.path("alertmanagers")
                .forEach(one -> lists.add(one.hasNonNull(RELABELING) ? one.get(RELABELING) : alerting.arrayNode()));
        if (lists.size() > 1 || !lists.stream().allMatch(JsonNode::isArray)) {
            throw new IOException(
                    file + ": the node replaces all alertmanagers, so they need the same list " + RELABELING);
        }
        for (JsonNode list : lists) {
            JsonNode common =
                    alerting.hasNonNull(RELABELING) ? alerting.get(RELABELING) : alerting.putArray(RELABELING);
            if (common instanceof ArrayNode all) {
                list.forEach(all::add);
            }
        }
    }

    /** Files of the same name get that of their directory in front. */
    private static Map<String, Path> named(List<Path> files) throws IOException {
        Map<String, Path> named = new LinkedHashMap<>();
        for (Path file : files) {
            Path own = file.getFileName();
            boolean isShared =
                    files.stream().filter(other -> other.endsWith(own)).count() > 1;
            String name = name(file, isShared);
            if (named.put(name, file) != null) {
                throw new IOException("two rule files would be called " + name + ": rename one");
            }
        }
        return named;
    }

    private static String name(Path file, boolean isShared) {
        return safe((isShared ? file.getParent().getFileName() + "-" : "") + file.getFileName());
    }

    private static String safe(String name) {
        return name.substring(Math.max(0, name.length() - NAME_CHARS_MAX)).replaceAll("[^\\w.-]", "_");
    }

    void prometheus(ConfigFile prepared) throws IOException, InterruptedException {
        JsonObject answer = put(PROMETHEUS + options, prepared);
        int jobs = answer.getJsonArray("jobs").size();
        report.uploaded(prepared.path(), answer, JsonObject.of("jobs", jobs));
        answer.getJsonArray("removed_jobs", new JsonArray())
                .forEach(job -> report.warningsOf(prepared.path()).accept("removed the job " + job));
    }

    /** Uploads the rule files of {@code config}. A refused file does not stop the others, and its old copy stays. */
    void rules(Path config, Map<String, Path> files) throws IOException, InterruptedException {
        Set<String> others = new TreeSet<>();
        get(RULES).getJsonArray("files").forEach(name -> others.add(name.toString()));
        others.removeAll(files.keySet());
        Set<String> uploaded = new HashSet<>();
        Set<String> oldNames = new TreeSet<>();
        for (Map.Entry<String, Path> one : files.entrySet()) {
            Path file = one.getValue();
            NodeApi.Response answer = node.send("PUT", RULES + "/" + one.getKey(), YAML, ruleText(file));
            if (!PatientNode.isRefusal(answer)) {
                int groups = members(answer.json(), "groups").size();
                report.uploaded(file, answer.json(), JsonObject.of("name", one.getKey(), "groups", groups));
                uploaded.addAll(ruleNames(answer.json()));
                oldNames.add(name(file, one.getKey().equals(name(file, false))));
            } else if (Files.readString(file).lines().allMatch(line -> line.matches("\\s*(#.*)?"))) {
                report.warningsOf(file).accept("it has no rules");
            } else {
                report.refused(file + ": " + PatientNode.reason(answer));
            }
        }
        for (String name : others) {
            if (oldNames.contains(name)
                    && report.isWhole()
                    && uploaded.containsAll(ruleNames(get(RULES + "/" + name)))) {
                remove(RULES + "/" + name);
            } else {
                other(config, RULES + "/" + name);
            }
        }
    }

    /** The rules of a file on the node, each with the name of its group. */
    private static List<String> ruleNames(JsonObject file) {
        List<String> names = new ArrayList<>();
        for (Object item : file.getJsonArray("groups")) {
            JsonObject group = (JsonObject) item;
            for (Object one : group.getJsonArray("rules", new JsonArray())) {
                JsonObject rule = (JsonObject) one;
                names.add(group.getString("name") + "\n" + rule.getValue("alert") + "\n" + rule.getValue("record"));
            }
        }
        return names;
    }

    /** Prunes or names a file of the node that {@code config} has not brought. */
    private void other(Path config, String path) throws IOException, InterruptedException {
        if (!prunes) {
            report.warningsOf(config).accept("the node also has " + path + ": --prune removes it");
        } else if (incomplete.contains(config)) {
            report.refused("the removal of " + path + ": a pattern in " + config + " matches no file");
        } else if (!report.isWhole()) {
            report.refused("the removal of " + path + ": it may stand in for what was refused");
        } else {
            remove(path);
        }
    }

    private void remove(String path) throws IOException, InterruptedException {
        NodeApi.Response answer = node.send("DELETE", path, NodeApi.JSON, Buffer.buffer());
        if (PatientNode.isRefusal(answer)) {
            report.refused("the removal of " + path + ": " + PatientNode.reason(answer));
        } else {
            report.result(JsonObject.of("removed", path));
        }
    }

    private JsonObject get(String path) throws IOException, InterruptedException {
        return PatientNode.check(path, node.send("GET", path, NodeApi.JSON, Buffer.buffer()))
                .json();
    }

    private static List<String> members(JsonObject answer, String list) {
        return answer.getJsonArray(list).stream()
                .map(one -> ((JsonObject) one).getString("name"))
                .toList();
    }

    /** Lets a rule that names a whole bound match its normalized spelling too. */
    private Buffer ruleText(Path file) throws IOException {
        // This charset keeps every byte.
        Matcher bounds = WHOLE_BOUND.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        String text = bounds.replaceAll(bound -> {
            String either = "%1$s%2$s~%3$s%4$s|%4$s[.]0%3$s"
                    .formatted(bound.group(1), bound.group(2).charAt(0), bound.group(3), bound.group(4));
            report.warningsOf(file).accept(bound.group() + " is imported as " + either + ", since scrapes add .0");
            return Matcher.quoteReplacement(either);
        });
        return Buffer.buffer(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private NodeApi.Response putFile(String path, Path file) throws IOException, InterruptedException {
        return node.send("PUT", path, YAML, Buffer.buffer(Files.readAllBytes(file)));
    }

    private JsonObject put(String path, ConfigFile file) throws IOException, InterruptedException {
        NodeApi.Response answer =
                node.send("PUT", path, NodeApi.JSON, Buffer.buffer(file.tree().toString()));
        return PatientNode.check(file.path().toString(), answer).json();
    }
}
