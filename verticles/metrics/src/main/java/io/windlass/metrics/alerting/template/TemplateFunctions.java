package io.windlass.metrics.alerting.template;

import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.Durations;
import io.windlass.metrics.promql.syntax.Escapes;
import io.windlass.metrics.promql.syntax.Regex;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The functions of templates: those built into Go, of Prometheus and of Alertmanager. */
final class TemplateFunctions {

    static final int ANY = Integer.MAX_VALUE;

    /** An IPv6 address in brackets or another host, and a port. */
    private static final Pattern HOST_PORT = Pattern.compile("(?:\\[([^]]*+)]|([^:]*+)):[^:]*+");

    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(?:\\.\\d{1,3}){3}(?::.*)?");

    private static final Map<String, Definition> ALL = new HashMap<>();

    /** The functions that Alertmanager shares with Prometheus, beside those of Go. */
    private static final List<String> SHARED =
            List.of("toUpper", "toLower", "match", "reReplaceAll", "humanizeDuration");

    private static final Map<String, Definition> OF_NOTIFICATIONS = NotificationFunctions.all();

    /** The code of a function. */
    interface Body {
        Object apply(List<Object> arguments, TemplateScope scope);
    }

    /** A function that takes from {@code least} to {@code most} arguments. */
    record Definition(int least, int most, Body body) {}

    static {
        defineGo();
        ALL.forEach(OF_NOTIFICATIONS::putIfAbsent);
        defineQueries();
        defineNumbers();
        defineTexts();
        SHARED.forEach(name -> OF_NOTIFICATIONS.put(name, ALL.get(name)));
    }

    private TemplateFunctions() {}

    private static void defineGo() {
        for (String name : List.of("eq", "ne", "lt", "le", "gt", "ge")) {
            define(
                    name,
                    2,
                    name.equals("eq") ? ANY : 2,
                    all -> compare(
                            name, all.stream().map(TemplateTimes::underlying).toList()));
        }
        define("not", 1, 1, all -> !TemplateValues.isTrue(all.get(0)));
        define("len", 1, 1, all -> length(all.get(0)));
        define("index", 1, ANY, TemplateFunctions::index);
        define("slice", 1, 3, TemplateFunctions::slice);
        define("print", 0, ANY, all -> print(all, false));
        define("println", 0, ANY, all -> print(all, true) + "\n");
        define("printf", 1, ANY, all -> TemplateFormat.printf(text(all, 0), all.subList(1, all.size())));
        define("urlquery", 0, ANY, all -> Escapes.forUrl(print(all, false)));
        define("html", 0, ANY, all -> escapedForHtml(print(all, false)));
        define("js", 0, ANY, all -> escapedForScript(print(all, false)));
    }

    private static void defineQueries() {
        ALL.put("query", new Definition(1, 1, (all, scope) -> query(text(all, 0), scope)));
        define("first", 1, 1, all -> item(all.get(0), 0L));
        define("value", 1, 1, all -> item(all.get(0), "Value"));
        define("strvalue", 1, 1, all -> label(all.get(0), "__value__"));
        define("label", 2, 2, all -> label(all.get(1), all.get(0)));
        define("sortByLabel", 2, 2, all -> sorted(all.get(1), all.get(0)));
        define("args", 0, ANY, TemplateFunctions::args);
    }

    private static void defineNumbers() {
        ofNumber("humanize", value -> TemplateFormat.humanize(value, 1000));
        ofNumber("humanize1024", value -> TemplateFormat.humanize(value, 1024));
        ofNumber("humanizePercentage", value -> Numbers.general(value * 100, 4) + "%");
        ofNumber("humanizeDuration", TemplateFormat::humanizeDuration);
        ofNumber("humanizeTimestamp", TemplateFunctions::timestamp);
        ofNumber("toTime", TemplateTimes::time);
        ofNumber("toDuration", TemplateTimes::duration);
        ALL.put("now", new Definition(0, 0, (all, scope) -> scope.nowMillis() / 1000.0));
    }

    private static void defineTexts() {
        ofText("safeHtml", text -> text);
        ofText("toUpper", text -> text.toUpperCase(Locale.ROOT));
        ofText("toLower", text -> text.toLowerCase(Locale.ROOT));
        ofText("title", TemplateFunctions::title);
        ofText("stripPort", TemplateFunctions::stripPort);
        ofText("stripDomain", TemplateFunctions::stripDomain);
        ofText("parseDuration", TemplateFunctions::seconds);
        ofText("urlQueryEscape", Escapes::forUrl);
        ofText("graphLink", query -> "/graph?g0.expr=" + Escapes.forUrl(query) + "&g0.tab=0");
        ofText("tableLink", query -> "/graph?g0.expr=" + Escapes.forUrl(query) + "&g0.tab=1");
        define("match", 2, 2, all -> Regex.find(text(all, 0), text(all, 1)));
        define("reReplaceAll", 3, 3, all -> Regex.replaceAll(text(all, 0), text(all, 1), text(all, 2)));
        ALL.put("externalURL", new Definition(0, 0, (all, scope) -> scope.externalUrl()));
        define("pathPrefix", 0, 0, all -> "");
    }

    private static void define(String name, int least, int most, Function<List<Object>, Object> body) {
        ALL.put(name, new Definition(least, most, (all, scope) -> body.apply(all)));
    }

    private static void ofNumber(String name, DoubleFunction<Object> body) {
        define(name, 1, 1, all -> body.apply(TemplateValues.number(all.get(0))));
    }

    private static void ofText(String name, Function<String, Object> body) {
        define(name, 1, 1, all -> body.apply(text(all, 0)));
    }

    private static String text(List<Object> arguments, int index) {
        return TemplateValues.text(arguments.get(index));
    }

    private static Map<String, Definition> of(TemplateDialect dialect) {
        return dialect == TemplateDialect.RULE ? ALL : OF_NOTIFICATIONS;
    }

    static void checkDefined(String name, TemplateDialect dialect) {
        if (!of(dialect).containsKey(name) && !isLogic(name)) {
            throw new TemplateException("function \"" + name + "\" not defined");
        }
    }

    private static boolean isLogic(String name) {
        return name.equals("and") || name.equals("or");
    }

    /** Calls a function that {@link #checkDefined} accepts. */
    static Object call(String name, List<Supplier<Object>> arguments, Template run) {
        if (isLogic(name) && !arguments.isEmpty()) {
            return logic(name.equals("or"), arguments);
        }
        Definition function = of(run.dialect()).get(name);
        int count = arguments.size();
        if (function == null || count < function.least() || count > function.most()) {
            throw new TemplateException("wrong number of args for " + name);
        }
        List<Object> values = arguments.stream().map(Supplier::get).toList();
        values.stream().filter(String.class::isInstance).forEach(run::weighed);
        return run.made(function.body().apply(values, run.scope()));
    }

    /** Evaluates arguments only until one of them decides the result. */
    private static Object logic(boolean decisive, List<Supplier<Object>> arguments) {
        Object value = null;
        for (Supplier<Object> argument : arguments) {
            value = argument.get();
            if (TemplateValues.isTrue(value) == decisive) {
                break;
            }
        }
        return value;
    }

    /** Unlike Go, it compares a whole number or a text with a decimal. */
    private static boolean compare(String name, List<Object> arguments) {
        Object one = arguments.get(0);
        for (Object other : arguments.subList(1, arguments.size())) {
            boolean isLess;
            boolean isEqual;
            if (one instanceof Number || other instanceof Number) {
                isLess = TemplateValues.number(one) < TemplateValues.number(other);
                isEqual = TemplateValues.number(one) == TemplateValues.number(other);
            } else {
                int order = TemplateValues.text(one).compareTo(TemplateValues.text(other));
                isLess = order < 0;
                isEqual = order == 0;
            }
            boolean holds = switch (name) {
                case "eq" -> isEqual;
                case "ne" -> !isEqual;
                case "lt" -> isLess;
                case "le" -> isLess || isEqual;
                case "gt" -> !isLess && !isEqual;
                default -> !isLess;
            };
            if (holds) {
                return true;
            }
        }
        return false;
    }

    /** Go measures and slices a text in bytes of UTF-8. */
    private static long length(Object value) {
        if (value instanceof List<?> list) {
            return list.size();
        }
        return value instanceof Map<?, ?> map ? map.size() : bytes(value).length;
    }

    private static byte[] bytes(Object value) {
        return TemplateValues.text(value).getBytes(StandardCharsets.UTF_8);
    }

    private static Object index(List<Object> arguments) {
        Object value = arguments.get(0);
        for (Object key : arguments.subList(1, arguments.size())) {
            value = item(value, key);
        }
        return value;
    }

    private static Object item(Object of, Object key) {
        if (of instanceof Map<?, ?> map) {
            Object value = map.get(TemplateValues.text(key));
            return value == null ? "" : value;
        }
        List<?> list = list(of);
        return list.get(position(key, list.size() - 1L));
    }

    static List<?> list(Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        throw new TemplateException(TemplateValues.text(value) + " is not a list");
    }

    private static int position(Object index, long most) {
        if (index instanceof Long whole && whole >= 0 && whole <= most) {
            return whole.intValue();
        }
        throw new TemplateException("index out of range: " + TemplateValues.text(index));
    }

    private static Object slice(List<Object> arguments) {
        Object of = arguments.get(0);
        int to = arguments.size() > 2 ? position(arguments.get(2), length(of)) : (int) length(of);
        int from = arguments.size() > 1 ? position(arguments.get(1), to) : 0;
        return of instanceof String
                ? new String(bytes(of), from, to - from, StandardCharsets.UTF_8)
                : List.copyOf(list(of).subList(from, to));
    }

    /** Joins values; without {@code isSpaced} a space stands only where neither is a text. */
    private static String print(List<Object> values, boolean isSpaced) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < values.size(); i++) {
            boolean isText = values.get(i) instanceof String;
            if (i > 0 && (isSpaced || !(isText || values.get(i - 1) instanceof String))) {
                text.append(' ');
            }
            Template.checkLength(text.append(text(values, i)));
        }
        return text.toString();
    }

    private static Object query(String query, TemplateScope scope) {
        return scope.query().apply(query).stream().map(TemplateValues::sample).toList();
    }

    private static String label(Object sample, Object name) {
        return TemplateValues.text(item(item(sample, "Labels"), name));
    }

    private static List<?> sorted(Object samples, Object label) {
        return list(samples).stream()
                .sorted(Comparator.comparing(sample -> label(sample, label)))
                .toList();
    }

    private static Object args(List<Object> values) {
        Map<String, Object> named = new HashMap<>();
        values.forEach(value -> named.put("arg" + named.size(), value));
        return named;
    }

    private static String timestamp(double seconds) {
        return TemplateValues.text(Double.isFinite(seconds) ? TemplateTimes.time(seconds) : (Object) seconds);
    }

    private static double seconds(String duration) {
        return duration.startsWith("-")
                ? -Durations.millis(duration.substring(1)) / 1000.0
                : Durations.millis(duration) / 1000.0;
    }

    static String title(String text) {
        StringBuilder title = new StringBuilder();
        char before = ' ';
        for (int i = 0; i < text.length(); i++) {
            boolean starts = !Character.isLetterOrDigit(before) && before != '_';
            before = text.charAt(i);
            title.append(starts ? Character.toTitleCase(before) : before);
        }
        return title.toString();
    }

    private static String stripPort(String address) {
        Matcher parts = HOST_PORT.matcher(address);
        if (!parts.matches()) {
            return address;
        }
        return parts.group(1) == null ? parts.group(2) : parts.group(1);
    }

    private static String stripDomain(String address) {
        boolean isNumeric =
                IPV4.matcher(address).matches() || stripPort(address).contains(":");
        return isNumeric ? address : address.replaceFirst("\\.[^:]*", "");
    }

    static String escapedForHtml(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&#34;")
                .replace("'", "&#39;");
    }

    private static String escapedForScript(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next < ' ' || "<>&=".indexOf(next) >= 0) {
                escaped.append('\\').append(String.format(Locale.ROOT, "u%04X", (int) next));
            } else {
                escaped.append("\\'\"".indexOf(next) >= 0 ? "\\" : "").append(next);
            }
        }
        return escaped.toString();
    }
}
