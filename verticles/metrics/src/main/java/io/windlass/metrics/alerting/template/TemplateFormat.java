package io.windlass.metrics.alerting.template;

import io.vertx.core.json.Json;
import io.windlass.metrics.promql.series.Numbers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats values as Go's {@code printf} and the {@code humanize} functions of Prometheus do. */
final class TemplateFormat {

    /** Flags, argument index, width, precision, argument index, verb. */
    private static final Pattern VERB = Pattern.compile(
            "(?s)%([-+ 0#]*+)(?:\\[(\\d{1,3})])?(\\d{0,3})(?:\\.(\\d{0,2}))?" + "(?:\\[(\\d{1,3})])?(.?)");

    private static final List<String> SMALL = List.of("m", "u", "n", "p", "f", "a", "z", "y");
    private static final List<String> LARGE = List.of("k", "M", "G", "T", "P", "E", "Z", "Y");
    private static final int USUAL_PRECISION = 6;

    private TemplateFormat() {}

    static String printf(String format, List<Object> values) {
        Matcher verbs = VERB.matcher(format);
        StringBuilder text = new StringBuilder();
        int next = 0;
        while (verbs.find()) {
            String verb = verbs.group(6);
            String index = verbs.group(2) == null ? verbs.group(5) : verbs.group(2);
            next = index == null ? next : Integer.parseInt(index) - 1;
            String shown;
            if (verb.equals("%") || verb.isEmpty()) {
                shown = verb.isEmpty() ? "%!(NOVERB)" : "%";
            } else if (next < 0 || next >= values.size()) {
                shown = "%!" + verb + "(MISSING)";
            } else {
                int precision = verbs.group(4) == null ? -1 : whole(verbs.group(4));
                Object given = values.get(next++);
                Object value = verb.equals("d") ? TemplateTimes.underlying(given) : given;
                String plain = formatted(verb.charAt(0), precision, value);
                shown = padded(plain, verbs.group(1), whole(verbs.group(3)), value);
            }
            verbs.appendReplacement(text, Matcher.quoteReplacement(shown));
            Template.checkLength(text);
        }
        return verbs.appendTail(text).toString();
    }

    private static int whole(String digits) {
        return digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }

    private static String padded(String plain, String flags, int width, Object value) {
        String sign = "";
        String rest = plain;
        if (value instanceof Number && (plain.startsWith("-") || plain.startsWith("+"))) {
            sign = plain.substring(0, 1);
            rest = plain.substring(1);
        } else if (value instanceof Number) {
            sign = flags.contains("+") ? "+" : flags.contains(" ") ? " " : "";
        }
        int missing = Math.max(0, width - sign.length() - rest.codePointCount(0, rest.length()));
        if (flags.contains("-")) {
            return sign + rest + " ".repeat(missing);
        }
        return flags.contains("0") ? sign + "0".repeat(missing) + rest : " ".repeat(missing) + sign + rest;
    }

    private static String formatted(char verb, int precision, Object value) {
        if (value instanceof Double number) {
            return decimal(verb, precision, number);
        }
        if (value instanceof Long number) {
            return switch (verb) {
                case 'd', 'v' -> number.toString();
                case 'x' -> Long.toString(number, 16);
                case 'X' -> Long.toString(number, 16).toUpperCase(Locale.ROOT);
                case 'o' -> Long.toString(number, 8);
                case 'b' -> Long.toString(number, 2);
                default -> wrongVerb(verb, "int", number.toString());
            };
        }
        String text = TemplateValues.text(value);
        if (value instanceof Boolean) {
            return verb == 't' || verb == 'v' ? text : wrongVerb(verb, "bool", text);
        }
        if (precision >= 0 && precision < text.codePointCount(0, text.length())) {
            text = text.substring(0, text.offsetByCodePoints(0, precision));
        }
        return switch (verb) {
            case 's', 'v' -> text;
            case 'q' -> Json.encode(text);
            default -> wrongVerb(verb, "string", text);
        };
    }

    private static String wrongVerb(char verb, String type, String text) {
        return "%!" + verb + "(" + type + "=" + text + ")";
    }

    private static String decimal(char verb, int precision, double value) {
        int places = precision < 0 ? USUAL_PRECISION : precision;
        if ("fFeEgGv".indexOf(verb) < 0) {
            return wrongVerb(verb, "float64", Numbers.general(value, precision));
        }
        if (!Double.isFinite(value)) {
            return Numbers.plain(value);
        }
        BigDecimal size = new BigDecimal(Math.abs(value));
        String text = switch (Character.toLowerCase(verb)) {
            case 'f' -> size.setScale(places, RoundingMode.HALF_EVEN).toPlainString();
            case 'e' -> Numbers.scientific(size, places);
            default -> Numbers.general(Math.abs(value), precision);
        };
        return (value < 0 ? "-" : "") + (Character.isUpperCase(verb) ? text.toUpperCase(Locale.ROOT) : text);
    }

    /** Four significant digits with a metric prefix, or with a binary one if base is 1024. */
    static String humanize(double value, int base) {
        double size = Math.abs(value);
        if (value == 0 || !Double.isFinite(value) || (size < 1 && base == 1024)) {
            return Numbers.general(value, 4);
        }
        double shown = value;
        String prefix = "";
        for (String next : size < 1 ? SMALL : LARGE) {
            if (size < 1 ? Math.abs(shown) >= 1 : Math.abs(shown) < base) {
                break;
            }
            prefix = base == 1024 ? next + "i" : next;
            shown = size < 1 ? shown * base : shown / base;
        }
        return Numbers.general(shown, 4) + prefix;
    }

    static String humanizeDuration(double seconds) {
        if (!Double.isFinite(seconds)) {
            return Numbers.plain(seconds);
        }
        if (Math.abs(seconds) < 60) {
            return humanize(seconds, 1000) + "s";
        }
        long left = (long) Math.abs(seconds);
        StringBuilder text = new StringBuilder(seconds < 0 ? "-" : "");
        if (left >= 86_400) {
            text.append(left / 86_400).append("d ");
        }
        if (left >= 3_600) {
            text.append(left / 3_600 % 24).append("h ");
        }
        return text.append(left / 60 % 60)
                .append("m ")
                .append(left % 60)
                .append('s')
                .toString();
    }
}
