package io.windlass.metrics.alerting.template;

import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts the values of templates. They are a String, Long, Double, Boolean, ZonedDateTime,
 * Duration, List, a Map with text keys, a {@link TemplateStruct}, markup, or null.
 */
final class TemplateValues {

    private static final int DEPTH_MAX = 20;

    private TemplateValues() {}

    /** The value as Go prints it. */
    static String text(Object value) {
        return value instanceof String text ? text : text(value, 0);
    }

    private static String text(Object value, int depth) {
        if (depth > DEPTH_MAX) {
            throw new TemplateException("a value is nested too deeply");
        }
        StringBuilder text = new StringBuilder();
        if (value instanceof Map<?, ?> map) {
            new TreeMap<>(map).forEach((key, item) -> add(text, key + ":" + text(item, depth + 1)));
            return "map[" + text + "]";
        }
        if (value instanceof List<?> list) {
            list.forEach(item -> add(text, text(item, depth + 1)));
            return "[" + text + "]";
        }
        if (value instanceof TemplateStruct struct) {
            struct.fields().values().forEach(item -> add(text, text(item, depth + 1)));
            return "{" + text + "}";
        }
        if (value instanceof TemplateDialect.Markup markup) {
            return markup.html();
        }
        if (value instanceof Double number) {
            return Numbers.general(number);
        }
        if (value instanceof ZonedDateTime time) {
            return TemplateTimes.text(time);
        }
        if (value instanceof Duration duration) {
            return TemplateTimes.text(duration);
        }
        return value == null ? "<no value>" : value.toString();
    }

    private static void add(StringBuilder text, String item) {
        Template.checkLength(text.append(text.isEmpty() ? "" : " ").append(item));
    }

    static double number(Object value) {
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        if (value instanceof Duration duration) {
            return duration.toNanos() / 1e9;
        }
        String text = text(value).strip();
        if (!Numbers.isNumber(text)) {
            throw new TemplateException("\"" + text + "\" is not a number");
        }
        return Numbers.parse(text);
    }

    static boolean isTrue(Object value) {
        if (value instanceof Boolean flag) {
            return flag;
        }
        if (value instanceof Number number) {
            return number.doubleValue() != 0;
        }
        if (value instanceof Map<?, ?> map) {
            return !map.isEmpty();
        }
        if (value instanceof List<?> list) {
            return !list.isEmpty();
        }
        return value != null && !text(value).isEmpty();
    }

    /** A sample as templates see it: its labels and its value. */
    static Map<String, Object> sample(Series series) {
        return Map.of("Labels", series.labels().asMap(), "Value", series.value(series.size() - 1));
    }
}
