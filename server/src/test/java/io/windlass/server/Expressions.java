package io.windlass.server;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the names of metrics in expressions of Prometheus. */
final class Expressions {
    /** Labels, ranges, texts and variables of Grafana: none of them names a metric. */
    private static final Pattern OTHER = Pattern.compile("\\{[^}]*}|\\[[^]]*]|\"[^\"]*\"|\\$\\w+"
            + "|\\b(by|without|on|ignoring|group_left|group_right) *\\([^)]*\\)");

    private static final Pattern NAME = Pattern.compile("\\b[a-zA-Z_:][\\w:]*\\b(?! *\\()");
    private static final Set<String> OPERATORS = Set.of("and", "or", "unless", "bool", "offset");

    private Expressions() {}

    static Set<String> metrics(String expression) {
        Set<String> names = new TreeSet<>();
        Matcher found = NAME.matcher(OTHER.matcher(expression).replaceAll(" "));
        while (found.find()) {
            names.add(found.group());
        }
        names.removeAll(OPERATORS);
        return names;
    }
}
