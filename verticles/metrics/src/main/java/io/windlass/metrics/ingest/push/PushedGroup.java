package io.windlass.metrics.ingest.push;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.WireException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metrics that were pushed under one grouping key. Its JSON is a stored format.
 *
 * @param pushedAtMillis the time of the last accepted push, or 0
 * @param failedAtMillis the time of the last refused push, or 0
 * @param families by the names of their metrics
 */
public record PushedGroup(GroupingKey key, long pushedAtMillis, long failedAtMillis, Map<String, Family> families) {
    static final String PUSH_TIME = "push_time_seconds";
    static final String FAILURE_TIME = "push_failure_time_seconds";
    static final int CHARS_MAX = 1 << 20;

    private static final double MILLIS = 1_000;
    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    /** The series of one metric, such as the buckets, the sum and the count of a histogram. */
    public record Family(String type, String help, List<PushedValue> values) {}

    /** A series with all its labels. */
    public record PushedValue(Map<String, String> labels, double value) {}

    static PushedGroup empty(GroupingKey key) {
        return new PushedGroup(key, 0, 0, Map.of());
    }

    static PushedGroup read(List<String> pieces) throws JsonProcessingException {
        return JSON.readValue(String.join("", pieces), PushedGroup.class);
    }

    static WireException tooLarge() {
        return new WireException("the names, labels and values of the group have more than 1 MiB: split it");
    }

    /** This group after a push; {@code isWhole} drops the metrics that the push lacks. */
    PushedGroup with(Map<String, Family> pushed, boolean isWhole, long nowMillis) {
        Map<String, Family> next = new TreeMap<>(isWhole ? Map.of() : families);
        next.putAll(pushed);
        return new PushedGroup(key, nowMillis, failedAtMillis, next);
    }

    PushedGroup failedAt(long nowMillis) {
        return new PushedGroup(key, pushedAtMillis, nowMillis, families);
    }

    /**
     * The JSON in parts that fit a row.
     *
     * @throws WireException if it is too long
     */
    List<String> pieces() throws JsonProcessingException {
        String text = JSON.writeValueAsString(this);
        // The time of a failure must fit later.
        if (text.length() - Long.toString(failedAtMillis).length() > CHARS_MAX) {
            throw tooLarge();
        }
        List<String> pieces = new ArrayList<>();
        for (int at = 0; at < text.length(); at += Entry.TEXT_CHARS_MAX) {
            pieces.add(text.substring(at, Math.min(text.length(), at + Entry.TEXT_CHARS_MAX)));
        }
        return pieces;
    }

    /**
     * The value of each series, with the two times of the group.
     *
     * @throws WireException if a series has two values
     */
    Map<Labels, Double> samples() {
        Map<Labels, Double> all = new LinkedHashMap<>();
        for (Family family : families.values()) {
            for (PushedValue one : family.values()) {
                Labels labels = Labels.of(one.labels());
                if (all.put(labels, one.value()) != null) {
                    throw new WireException("the group has the series " + labels + " twice");
                }
            }
        }
        all.put(key.over(Labels.of(Labels.METRIC, PUSH_TIME)), pushedAtMillis / MILLIS);
        all.put(key.over(Labels.of(Labels.METRIC, FAILURE_TIME)), failedAtMillis / MILLIS);
        return all;
    }
}
