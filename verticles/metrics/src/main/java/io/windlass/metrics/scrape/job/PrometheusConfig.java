package io.windlass.metrics.scrape.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.metrics.config.Globals;
import io.windlass.metrics.config.OtlpOptions;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * A whole {@code prometheus.yml}.
 *
 * @param file as it is written, with its warnings and its unsupported members
 */
public record PrometheusConfig(List<ScrapeJob> jobs, List<RemoteWriteTarget> destinations, Section file) {
    private static final int JOBS_MAX = 1_000;
    private static final String ALERT_RELABELING = "alert_relabel_configs";
    private static final String ROUTED = "the node routes alerts itself: upload alertmanager.yml with"
            + " PUT /v1/alertmanager-config, or hand over to Alertmanager with a receiver";

    /** The members that change nothing of what is collected, with what takes their place. */
    private static final Map<String, String> ELSEWHERE = new TreeMap<>(Map.of(
            "rule_files",
            "upload each file with PUT /v1/alert-rules/NAME",
            "remote_read",
            "queries read only the samples of this store: copy others with" + " windlass import",
            "storage",
            "late samples are always taken; set the retention with PUT" + " /v1/retention",
            "tracing",
            "the node sends no traces",
            "runtime",
            "it tunes Go: memory.parts divides the heap"));

    /**
     * Reads a file. It notes unsupported members and leaves them out.
     *
     * @param memory counts the bytes of its regular expressions
     * @throws QueryException if a value is wrong
     */
    public static PrometheusConfig read(JsonNode tree, LongConsumer memory) {
        if (!tree.isObject()) {
            throw QueryException.badData("the body has to be a prometheus.yml, as YAML or JSON");
        }
        Section file = Section.of(tree);
        JobDefaults global = global(file.section("global"));
        List<ScrapeJob> jobs = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Section job : file.sections("scrape_configs")) {
            String name = job.text("job_name").orElse("");
            if (name.isBlank() || !names.add(name)) {
                throw job.invalid("job_name", "each job needs a name of its own");
            }
            if (names.size() > JOBS_MAX) {
                throw file.invalid("scrape_configs", "it may have " + JOBS_MAX + " jobs");
            }
            jobs.add(ScrapeJob.read(name, job, global, ShortForm.NONE, memory));
        }
        if (tree.path("alerting").has(ALERT_RELABELING)) {
            Section alerting = file.section("alerting");
            alerting.names().stream()
                    .filter(name -> !name.equals(ALERT_RELABELING))
                    .forEach(name -> alerting.ignore(name, ROUTED));
        } else if (file.has("alerting")) {
            file.ignore("alerting", ROUTED);
        }
        ELSEWHERE.forEach((name, instead) -> {
            if (file.has(name)) {
                file.ignore(name, instead);
            }
        });
        if (file.has("scrape_config_files")) {
            file.unsupported("scrape_config_files", "put their jobs into scrape_configs");
        }
        OtlpOptions.read(file.section("otlp"));
        List<RemoteWriteTarget> destinations = RemoteWriteTarget.all(file, memory);
        file.end();
        return new PrometheusConfig(jobs, destinations, file);
    }

    /** Reads {@code alert_relabel_configs}. A file that 0.5.0 has stored may have wrong ones beside sound jobs. */
    public static Relabeling alertRelabeling(Section file, LongConsumer memory) {
        return file.node().path("alerting").isObject()
                ? Relabeling.read(file.section("alerting"), ALERT_RELABELING, memory)
                : Relabeling.NONE;
    }

    /** Refuses this file if a mistake in it would end a destination of {@code old}, and so drop its queue. */
    public void checkReplaces(PrometheusConfig old) {
        Set<String> ended = new HashSet<>();
        old.destinations.forEach(one -> ended.add(one.name()));
        destinations.forEach(one -> ended.remove(one.name()));
        RemoteWriteTarget.checkRemoved(file, ended);
    }

    private static JobDefaults global(Section global) {
        JobDefaults defaults = JobDefaults.OF_FILES.with(global);
        if (Globals.read(global).externalLabels().values().stream().anyMatch(value -> value.contains("$"))) {
            global.warn("external_labels", "variables are not expanded: write their values");
        }

        if (global.has("query_log_file")) {
            global.warn("query_log_file", "queries are not logged");
        }
        global.end();
        return defaults;
    }
}
