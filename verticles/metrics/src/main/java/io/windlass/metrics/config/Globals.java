package io.windlass.metrics.config;

import io.windlass.edge.json.StrictReader;
import java.util.Map;
import java.util.OptionalLong;

/** The members of {@code global} in a {@code prometheus.yml} that concern rules and alerts. */
public record Globals(
        Map<String, String> externalLabels, OptionalLong evaluationIntervalMillis, long queryOffsetMillis) {
    /** Those of a tenant that has uploaded no file. */
    public static final Globals NONE = new Globals(Map.of(), OptionalLong.empty(), 0);

    private static final long EVALUATION_MILLIS = 60_000;

    /** Reads them from the section {@code global}. */
    public static Globals read(Section global) {
        Map<String, String> labels = global.textsByName("external_labels");
        labels.values().removeIf(String::isEmpty);
        long interval =
                global.duration("evaluation_interval").filter(set -> set > 0).orElse(EVALUATION_MILLIS);
        return new Globals(
                labels,
                OptionalLong.of(interval),
                global.duration("rule_query_offset").orElse(0L));
    }

    /** The step of a subquery that names none. */
    public long subqueryMillis() {
        return evaluationIntervalMillis.orElse(EVALUATION_MILLIS);
    }

    /** Reads them from a whole file that has been accepted. */
    public static Globals ofFile(String text) {
        return read(Section.of(StrictReader.read(text)).section("global"));
    }
}
