package io.windlass.metrics.ingest.otlp;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.windlass.metrics.config.OtlpOptions;
import io.windlass.metrics.promql.series.Numbers;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reads the attributes of one resource or data point as texts. Lists and maps become JSON.
 */
final class Attributes {
    /** Leaves room for the other labels within the 64 KiB of a series. */
    private static final int BYTES_MAX = 48 << 10;

    /** The most that a label adds to its attribute: lengths, a prefix, the digits of a number. */
    private static final int LABEL_BYTES = 32;

    private static final int DEPTH_MAX = 16;

    private Attributes() {}

    /** The attributes whose keys are wanted, sorted by key. */
    static Map<String, String> read(List<KeyValue> attributes, Predicate<String> wanted) {
        Map<String, String> all = new TreeMap<>();
        long bytes = 0;
        for (KeyValue attribute : attributes) {
            if (wanted.test(attribute.getKey())) {
                bytes += LABEL_BYTES + attribute.getSerializedSize();
                if (bytes > BYTES_MAX) {
                    throw new Untranslatable("the attributes have more than 48 KiB");
                }
                all.put(attribute.getKey(), text(attribute.getValue(), 0));
            }
        }
        return all;
    }

    /** Joins the values of keys that give the same label with semicolons. */
    static Map<String, String> labels(Map<String, String> attributes, OtlpOptions options) {
        Map<String, String> labels = new TreeMap<>();
        attributes.forEach((key, value) -> labels.merge(
                options.escapes() || key.isEmpty() ? OtlpNames.label(key) : key, value, (one, two) -> one + ";" + two));
        return labels;
    }

    private static String text(AnyValue value, int depth) {
        if (depth > DEPTH_MAX) {
            throw new Untranslatable("an attribute is nested more than " + DEPTH_MAX + " deep");
        }
        UnaryOperator<String> string = text -> depth == 0 ? text : quoted(text);
        return switch (value.getValueCase()) {
            case STRING_VALUE -> string.apply(value.getStringValue());
            case BYTES_VALUE ->
                string.apply(
                        Base64.getEncoder().encodeToString(value.getBytesValue().toByteArray()));
            case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
            case INT_VALUE -> Long.toString(value.getIntValue());
            case DOUBLE_VALUE -> Numbers.text(value.getDoubleValue());
            case ARRAY_VALUE ->
                value.getArrayValue().getValuesList().stream()
                        .map(item -> text(item, depth + 1))
                        .collect(Collectors.joining(",", "[", "]"));
            case KVLIST_VALUE -> map(value.getKvlistValue().getValuesList(), depth + 1);
            default -> depth == 0 ? "" : "null";
        };
    }

    private static String map(List<KeyValue> members, int depth) {
        Map<String, String> sorted = new TreeMap<>();
        members.forEach(member -> sorted.put(member.getKey(), text(member.getValue(), depth)));
        StringJoiner json = new StringJoiner(",", "{", "}");
        sorted.forEach((key, value) -> json.add(quoted(key) + ":" + value));
        return json.toString();
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
