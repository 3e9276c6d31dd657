package io.windlass.metrics.scrape.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The members that a single job may have beside those of a {@code scrape_config}.
 *
 * @param labels of all targets, those that are discovered too
 */
record ShortForm(
        List<TargetGroup> groups, List<TargetSource> sources, Map<String, String> labels, long intervalMillis) {
    static final ShortForm NONE = new ShortForm(List.of(), List.of(), Map.of(), 0);

    /** A job with no other members is known to the nodes of every format. */
    static final Set<String> MEMBERS =
            Set.of("targets", "labels", "file", "http", "metrics_path", "scheme", "interval_seconds");

    private static final int INTERVAL_SECONDS = 15;
    private static final int INTERVAL_SECONDS_MAX = 3_600;
    private static final int TARGETS_MAX = 10_000;
    private static final long REFRESH_MILLIS = 30_000;

    static ShortForm read(Section job) {
        MEMBERS.forEach(job::has);
        JsonNode body = job.node();
        List<TargetSource> sources = new ArrayList<>();
        long files = TargetSource.LocalFiles.REFRESH_MILLIS;
        text(body, "file").ifPresent(path -> sources.add(new TargetSource.LocalFiles(path, false, files)));
        HttpOptions http = ScrapeOptions.USUAL.http();
        text(body, "http").ifPresent(url -> sources.add(new TargetSource.Listing(url, http, REFRESH_MILLIS)));
        JsonNode seconds = body.path("interval_seconds");
        int interval = seconds.isMissingNode() ? INTERVAL_SECONDS : seconds.asInt(0);
        if (interval < 1 || interval > INTERVAL_SECONDS_MAX) {
            throw QueryException.badData("interval_seconds has to be from 1 to " + INTERVAL_SECONDS_MAX);
        }
        if (body.has("interval_seconds") && job.has("scrape_interval")) {
            throw job.invalid("scrape_interval", "give either it or interval_seconds");
        }
        List<TargetGroup> groups = body.has("targets") ? List.of(group(body)) : List.of();
        return new ShortForm(groups, sources, labels(body), interval * 1_000L);
    }

    /** Whether the job names targets in this form. */
    boolean isUsed() {
        return !groups.isEmpty() || !sources.isEmpty();
    }

    private static TargetGroup group(JsonNode body) {
        JsonNode targets = body.path("targets");
        if (!targets.isArray() || targets.size() > TARGETS_MAX) {
            throw QueryException.badData("targets has to be a list of at most " + TARGETS_MAX + " addresses");
        }
        List<String> addresses = new ArrayList<>();
        targets.forEach(target -> addresses.add(target.isTextual() ? target.textValue() : ""));
        return new TargetGroup(addresses, Map.of());
    }

    private static Map<String, String> labels(JsonNode body) {
        Map<String, String> labels = new TreeMap<>();
        for (Map.Entry<String, JsonNode> label : body.path("labels").properties()) {
            if (!label.getKey().matches("[a-zA-Z_]\\w*") || !label.getValue().isTextual()) {
                throw QueryException.badData(
                        "labels are names with texts, as {\"pool\":\"a\"}: look at " + label.getKey());
            }
            labels.put(label.getKey(), label.getValue().textValue());
        }
        return labels;
    }

    private static Optional<String> text(JsonNode body, String member) {
        JsonNode value = body.path(member);
        if (!value.isMissingNode() && !value.isTextual()) {
            throw QueryException.badData(member + " has to be a text");
        }
        return Optional.ofNullable(value.textValue());
    }
}
