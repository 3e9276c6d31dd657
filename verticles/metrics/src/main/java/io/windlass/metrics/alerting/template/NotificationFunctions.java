package io.windlass.metrics.alerting.template;

import io.windlass.metrics.alerting.template.TemplateDialect.Markup;
import io.windlass.metrics.alerting.template.TemplateFunctions.Definition;
import io.windlass.metrics.config.Json;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The functions that only Alertmanager has, and the methods of its labels and lists. */
final class NotificationFunctions {

    private static final int DEPTH_MAX = 20;
    private static final Set<String> OF_LABELS = Set.of("SortedPairs", "Names", "Values", "Remove");
    private static final Set<String> OF_LISTS = Set.of("Names", "Values", "Firing", "Resolved");

    private static final Comparator<String> NAME_FIRST =
            Comparator.comparing((String name) -> !name.equals("alertname")).thenComparing(Comparator.naturalOrder());

    private NotificationFunctions() {}

    static Map<String, Definition> all() {
        Map<String, Definition> all = new HashMap<>();
        all.put("title", ofText(text -> TemplateFunctions.title(text.toLowerCase(Locale.ROOT))));
        all.put("trimSpace", ofText(String::strip));
        all.put("safeHtml", ofText(Markup::new));
        all.put("safeUrl", ofText(text -> text));
        all.put("html", ofText(text -> new Markup(TemplateFunctions.escapedForHtml(text))));
        all.put("urlUnescape", ofText(text -> URLDecoder.decode(text, StandardCharsets.UTF_8)));
        all.put("join", of(2, given -> join(text(given), TemplateFunctions.list(given.get(1)))));
        all.put("stringSlice", new Definition(0, TemplateFunctions.ANY, (given, scope) -> given));
        all.put("toJson", of(1, given -> json(given.get(0), 0)));
        all.put("date", of(2, given -> TemplateTimes.format(time(given), text(given))));
        all.put("tz", of(2, given -> time(given).withZoneSameInstant(TemplateTimes.zone(text(given)))));
        all.put(
                "since",
                new Definition(
                        1,
                        1,
                        (given, scope) ->
                                TemplateTimes.between(time(given), TemplateTimes.time(scope.nowMillis() / 1000.0))));
        return all;
    }

    private static Definition of(int count, Function<List<Object>, Object> body) {
        return new Definition(count, count, (given, scope) -> body.apply(given));
    }

    private static Definition ofText(Function<String, Object> body) {
        return of(1, given -> body.apply(text(given)));
    }

    private static String text(List<Object> arguments) {
        return TemplateValues.text(arguments.get(0));
    }

    private static ZonedDateTime time(List<Object> arguments) {
        return TemplateTimes.moment(arguments.get(arguments.size() - 1));
    }

    private static String join(String separator, List<?> items) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < items.size(); i++) {
            text.append(i == 0 ? "" : separator).append(TemplateValues.text(items.get(i)));
            Template.checkLength(text);
        }
        return text.toString();
    }

    private static String json(Object value, int depth) {
        if (depth > DEPTH_MAX) {
            throw new TemplateException("a value is nested too deeply");
        }
        if (value instanceof List<?> list) {
            StringBuilder text = new StringBuilder();
            for (Object item : list) {
                Template.checkLength(text.append(text.isEmpty() ? "" : ",").append(json(item, depth + 1)));
            }
            return "[" + text + "]";
        }
        if (value instanceof ZonedDateTime time) {
            return Json.write(TemplateTimes.format(time, "2006-01-02T15:04:05.999999999Z07:00"));
        }
        if (value instanceof Duration duration) {
            return Long.toString(duration.toNanos());
        }
        if (value instanceof Markup markup) {
            return Json.write(markup.html());
        }
        return Json.write(value instanceof TemplateStruct struct ? struct.json() : value);
    }

    static boolean isMethod(Object value, String name) {
        return (value instanceof Map && OF_LABELS.contains(name)) || (value instanceof List && OF_LISTS.contains(name));
    }

    /** Calls a method that {@link #isMethod} accepts. */
    static Object method(Object value, String name, List<Object> arguments) {
        if (arguments.size() != (name.equals("Remove") ? 1 : 0)) {
            throw new TemplateException("wrong number of args for " + name);
        }
        if (name.equals("Remove")) {
            Map<Object, Object> rest = new TreeMap<>((Map<?, ?>) value);
            TemplateFunctions.list(arguments.get(0)).forEach(key -> rest.remove(TemplateValues.text(key)));
            return rest;
        }
        List<?> items = value instanceof Map<?, ?> labels ? pairs(labels) : (List<?>) value;
        return switch (name) {
            case "SortedPairs" -> items;
            case "Names" -> items.stream().map(pair -> field(pair, "Name")).toList();
            case "Values" -> items.stream().map(pair -> field(pair, "Value")).toList();
            default -> {
                String status = name.toLowerCase(Locale.ROOT);
                yield items.stream()
                        .filter(one -> field(one, "Status").equals(status))
                        .toList();
            }
        };
    }

    private static List<TemplateStruct> pairs(Map<?, ?> labels) {
        List<TemplateStruct> pairs = new ArrayList<>();
        for (String name :
                labels.keySet().stream().map(String::valueOf).sorted(NAME_FIRST).toList()) {
            Map<String, Object> pair = new LinkedHashMap<>();
            pair.put("Name", name);
            pair.put("Value", labels.get(name));
            pairs.add(new TemplateStruct(pair, pair));
        }
        return pairs;
    }

    private static Object field(Object item, String name) {
        if (item instanceof TemplateStruct struct) {
            return struct.field(name);
        }
        throw TemplateTimes.unknown(name);
    }
}
