package io.windlass.features.places;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Opening hours as one text, as a list of rules, or as an object with the times of each day. Any
 * text is taken, understood or not.
 */
final class OpeningHoursType implements FieldType<String> {
    private static final int CHARS_MAX = 500;

    @Override
    public Read<String> read(String name, Object raw) {
        Object text = raw;
        if (raw instanceof Map<?, ?> days) {
            text = days.entrySet().stream()
                    .map(day -> day.getKey() + " " + times(day.getValue()))
                    .collect(Collectors.joining("; "));
        } else if (raw instanceof List<?> rules && rules.size() <= CHARS_MAX) {
            text = HoursList.join(rules.stream().map(String::valueOf).toList());
        }
        return text instanceof String hours && hours.length() <= CHARS_MAX
                ? Read.good(hours)
                : Read.bad(INVALID_FIELD, name, name + " must be a text of at most " + CHARS_MAX + " characters");
    }

    @SuppressWarnings("ReferenceEquality")
    private static String times(Object raw) {
        if (raw instanceof List<?> ranges) {
            return ranges.isEmpty()
                    ? "off"
                    : ranges.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        return raw == NULL || "".equals(raw) ? "unknown" : raw.toString();
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "string");
            out.number("maxLength", CHARS_MAX);
        };
    }
}
