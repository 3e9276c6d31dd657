package io.windlass.server.manual;

import io.windlass.server.it.harness.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The meters that the sources declare. No single node registers all of them, so they are read from
 * the text; {@code MetricsTest} compares the result with what running nodes report.
 */
public final class DeclaredMeters {
    private static final List<String> MODULES = List.of("server", "verticles/edge", "verticles/metrics");

    /** A call such as {@code Gauge.builder(} or {@code counter(}, then the name, then the rest. */
    private static final Pattern DECLARATION = Pattern.compile(
            "(?i)((gauge|count|timer|info)\\w*(?:\\.builder)?)\\((?:\\)\\s*\\.name\\()?"
                    + "[\\w\\s,]*\"(windlass[._][a-z_.]+)\"(.*?;)\n",
            Pattern.DOTALL);

    private static final Pattern HELP = Pattern.compile("\"([^\"\n]* [^\"\n]*)\"\\s*[,)]");
    private static final Pattern LABELS = Pattern.compile("\\.(?:tags?|labelNames)\\((.*)");
    private static final Pattern WORD = Pattern.compile("\"([a-z_]+)\"");
    private static final Map<String, String> TYPES =
            Map.of("gauge", "gauge", "info", "gauge", "count", "counter", "timer", "timer");
    private static final Map<String, String> SUFFIXES = Map.of("gauge", "", "counter", "_total", "timer", "_seconds");

    /** A meter; its {@code type} is {@code gauge}, {@code counter} or {@code timer}. */
    public record Meter(String type, SortedSet<String> labels, String help) {}

    private DeclaredMeters() {}

    /** All of them, by their names at {@code /metrics}. */
    public static SortedMap<String, Meter> all() throws IOException {
        SortedMap<String, Meter> meters = new TreeMap<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Project.root().resolve(module + "/src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String source = Files.readString(file).replaceAll("\"\\s+\\+ \"", "");
                    DECLARATION.matcher(source).results().forEach(one -> add(meters, one, source));
                }
            }
        }
        return meters;
    }

    private static void add(Map<String, Meter> meters, MatchResult found, String source) {
        String type = TYPES.get(found.group(2).toLowerCase(Locale.ROOT));
        String name = found.group(3).replace('.', '_') + SUFFIXES.get(type);
        Matcher help = HELP.matcher(found.group(4));
        if (!help.find()) {
            throw new AssertionError("give " + name + " a description where it is declared");
        }
        SortedSet<String> labels = new TreeSet<>();
        LABELS.matcher(found.group(4) + body(found.group(1), source))
                .results()
                .flatMap(call -> WORD.matcher(call.group(1)).results())
                .forEach(word -> labels.add(word.group(1)));
        meters.put(name, new Meter(type, labels, help.group(1)));
    }

    /** The body of a private method that takes arguments, and may add labels; or else empty. */
    private static String body(String method, String source) {
        String head = "private [^=;(]* " + Pattern.quote(method) + "\\([^)]";
        Matcher body = Pattern.compile("(?s)" + head + ".*?\n    }").matcher(source);
        return body.find() ? body.group() : "";
    }
}
