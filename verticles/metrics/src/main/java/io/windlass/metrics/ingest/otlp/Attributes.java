package io.windlass.metrics.ingest.otlp;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.promql.Numbers;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads the attributes of one resource or data point as texts. Lists and maps become JSON.
 *
 * <pre>
 *   attribute   1: key | 2: value
 *   value       1: text | 2: boolean | 3: integer | 4: f64 | 5: list | 6: map | 7: bytes
 * </pre>
 */
final class Attributes {
    /** Leaves room for the other labels within the 64 KiB of a series. */
    private static final int BYTES_MAX = 48 << 10;

    /** The most that a label adds to its attribute: lengths, a prefix, the digits of a number. */
    private static final int LABEL_BYTES = 32;

    private static final int DEPTH_MAX = 16;

    private Attributes() {}

    /** The attributes in a field of {@code owner} whose keys are wanted, sorted by key. */
    static Map<String, String> read(Fields owner, int field, Predicate<String> wanted) {
        Map<String, String> all = new TreeMap<>();
        long[] bytes = {0};
        owner.each(field, attribute -> {
            String key = attribute.text(1);
            if (wanted.test(key)) {
                bytes[0] += LABEL_BYTES + attribute.length();
                if (bytes[0] > BYTES_MAX) {
                    throw new Untranslatable("the attributes have more than 48 KiB");
                }
                all.put(key, text(attribute.message(2), 0));
            }
        });
        return all;
    }

    /** Joins the values of keys that give the same label with semicolons. */
    static Map<String, String> labels(Map<String, String> attributes) {
        Map<String, String> labels = new TreeMap<>();
        attributes.forEach((key, value) -> labels.merge(OtlpNames.label(key), value, (one, two) -> one + ";" + two));
        return labels;
    }

    private static String text(Fields value, int depth) {
        if (depth > DEPTH_MAX) {
            throw new Untranslatable("an attribute is nested more than " + DEPTH_MAX + " deep");
        }
        if (value.find(1).isPresent()) {
            return depth == 0 ? value.text(1) : quoted(value.text(1));
        }
        Optional<String> bytes = value.find(7).map(raw -> Base64.getEncoder().encodeToString(raw.toBytes()));
        return number(value)
                .or(() -> value.find(5).map(list -> list(list, depth + 1)))
                .or(() -> value.find(6).map(map -> map(map, depth + 1)))
                .or(() -> depth == 0 ? bytes : bytes.map(Attributes::quoted))
                .orElse(depth == 0 ? "" : "null");
    }

    private static Optional<String> number(Fields value) {
        OptionalLong flag = value.bits(2, Fields.VARINT);
        OptionalLong whole = value.bits(3, Fields.VARINT);
        if (flag.isPresent()) {
            return Optional.of(Boolean.toString(flag.getAsLong() != 0));
        }
        if (whole.isPresent()) {
            return Optional.of(Long.toString(whole.getAsLong()));
        }
        return value.bits(4, Fields.FIXED).isPresent() ? Optional.of(Numbers.text(value.decimal(4))) : Optional.empty();
    }

    private static String list(Fields list, int depth) {
        StringJoiner json = new StringJoiner(",", "[", "]");
        list.each(1, item -> json.add(text(item, depth)));
        return json.toString();
    }

    private static String map(Fields map, int depth) {
        Map<String, String> sorted = new TreeMap<>();
        map.each(1, member -> sorted.put(member.text(1), text(member.message(2), depth)));
        StringJoiner json = new StringJoiner(",", "{", "}");
        sorted.forEach((key, value) -> json.add(quoted(key) + ":" + value));
        return json.toString();
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
