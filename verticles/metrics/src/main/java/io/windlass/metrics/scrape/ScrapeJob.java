package io.windlass.metrics.scrape;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Yaml;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.QueryException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The targets that are scraped together, and how.
 *
 * @param name their label {@code job}
 * @param groups targets that are named, with their labels
 * @param file a file of more groups, in the format of Prometheus' {@code file_sd_configs}
 * @param http an address that answers with more groups, as for {@code http_sd_configs}
 * @param path where a target has its metrics
 * @param scheme of their addresses, with TLS or without
 * @param intervalSeconds how often they are scraped
 * @param body what a client has sent, which is what it gets back
 */
public record ScrapeJob(
        int tenant,
        String name,
        List<Group> groups,
        Optional<String> file,
        Optional<String> http,
        String path,
        String scheme,
        int intervalSeconds,
        ObjectNode body) {
    private static final String PARAMETER = "__param_";
    private static final int INTERVAL_SECONDS = 15;
    private static final int INTERVAL_SECONDS_MAX = 3_600;
    private static final int TARGETS_MAX = 10_000;
    private static final Set<String> MEMBERS =
            Set.of(
                    "targets",
                    "labels",
                    "file",
                    "http",
                    "metrics_path",
                    "scheme",
                    "interval_seconds");

    /** Targets with the same labels. */
    record Group(List<String> targets, Map<String, String> labels) {}

    /**
     * Parses the body of a request.
     *
     * @throws QueryException if a member is missing or wrong
     */
    public static ScrapeJob read(int tenant, String name, byte[] bytes) {
        if (!(tree(bytes) instanceof ObjectNode body)) {
            throw QueryException.badData("the body has to be a JSON object");
        }
        for (Iterator<String> names = body.fieldNames(); names.hasNext(); ) {
            String member = names.next();
            if (!MEMBERS.contains(member)) {
                throw QueryException.badData(
                        "a scrape job has no field "
                                + member
                                + ", only "
                                + String.join(", ", MEMBERS));
            }
        }
        Optional<String> file = text(body, "file");
        Optional<String> http = text(body, "http");
        List<Group> groups = body.has("targets") ? List.of(group(body)) : List.of();
        if (groups.isEmpty() && file.isEmpty() && http.isEmpty()) {
            throw QueryException.badData(
                    "name targets, as [\"127.0.0.1:9100\"], or a file or http address"
                            + " that has them");
        }
        String scheme = text(body, "scheme").orElse("http");
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw QueryException.badData("scheme has to be http or https");
        }
        JsonNode seconds = body.path("interval_seconds");
        int interval = seconds.isMissingNode() ? INTERVAL_SECONDS : seconds.asInt(0);
        if (interval < 1 || interval > INTERVAL_SECONDS_MAX) {
            throw QueryException.badData(
                    "interval_seconds has to be from 1 to " + INTERVAL_SECONDS_MAX);
        }
        String path = text(body, "metrics_path").orElse("/metrics");
        return new ScrapeJob(tenant, name, groups, file, http, path, scheme, interval, body);
    }

    /** The targets of a group. Labels that begin with {@code __} shape the URL and are dropped. */
    List<Target> targets(Group group) {
        return group.targets().stream().map(address -> target(address, group)).toList();
    }

    private Target target(String address, Group group) {
        Map<String, String> all = new TreeMap<>(labels());
        all.putAll(group.labels());
        all.putIfAbsent("job", name);
        all.putIfAbsent("instance", address);
        StringBuilder url = new StringBuilder(all.getOrDefault("__scheme__", scheme));
        String ownPath = all.getOrDefault("__metrics_path__", path);
        url.append("://")
                .append(address)
                .append(ownPath.startsWith("/") ? "" : "/")
                .append(ownPath);
        all.forEach(
                (label, value) -> {
                    if (label.startsWith(PARAMETER)) {
                        url.append(url.indexOf("?") < 0 ? '?' : '&')
                                .append(label.substring(PARAMETER.length()))
                                .append('=')
                                .append(URLEncoder.encode(value, StandardCharsets.UTF_8));
                    }
                });
        all.keySet().removeIf(label -> label.startsWith("__"));
        return new Target(tenant, url.toString(), Labels.of(all), intervalSeconds * 1_000L);
    }

    /** Whether {@code other} has the same discovery sources. */
    boolean hasSourcesOf(ScrapeJob other) {
        return file.equals(other.file) && http.equals(other.http);
    }

    /** The labels that a client gives to all targets, those that were found too. */
    Map<String, String> labels() {
        return labels(body);
    }

    /**
     * Reads the groups of a file or of an answer.
     *
     * @throws QueryException if it has none
     */
    static List<Group> groups(byte[] bytes) {
        JsonNode all = tree(bytes);
        if (!all.isArray()) {
            throw QueryException.badData(
                    "discovered targets have to be a list, as"
                            + " [{\"targets\":[\"127.0.0.1:9100\"]}]");
        }
        List<Group> groups = new ArrayList<>();
        all.forEach(one -> groups.add(group(one)));
        return groups;
    }

    private static Group group(JsonNode node) {
        JsonNode targets = node.path("targets");
        List<String> names = new ArrayList<>();
        for (JsonNode target : targets) {
            String address = target.isTextual() ? target.textValue() : "";
            if (!address.matches("[\\w.\\-\\[\\]:]+")) {
                throw QueryException.badData("a target is host:port, not " + target);
            }
            names.add(address);
        }
        if (!targets.isArray() || names.size() > TARGETS_MAX) {
            throw QueryException.badData(
                    "targets has to be a list of at most " + TARGETS_MAX + " addresses");
        }
        return new Group(names, labels(node));
    }

    private static Map<String, String> labels(JsonNode node) {
        Map<String, String> labels = new TreeMap<>();
        for (Map.Entry<String, JsonNode> label : node.path("labels").properties()) {
            if (!label.getKey().matches("[a-zA-Z_]\\w*") || !label.getValue().isTextual()) {
                throw QueryException.badData(
                        "labels are names with texts, as {\"pool\":\"a\"}: look at "
                                + label.getKey());
            }
            labels.put(label.getKey(), label.getValue().textValue());
        }
        return labels;
    }

    private static Optional<String> text(ObjectNode body, String member) {
        JsonNode value = body.path(member);
        if (!value.isMissingNode() && !value.isTextual()) {
            throw QueryException.badData(member + " has to be a text");
        }
        return Optional.ofNullable(value.textValue());
    }

    private static JsonNode tree(byte[] bytes) {
        try {
            return Yaml.read(new String(bytes, StandardCharsets.UTF_8));
        } catch (AlertingException malformed) {
            throw QueryException.badData(malformed.getMessage());
        }
    }
}
