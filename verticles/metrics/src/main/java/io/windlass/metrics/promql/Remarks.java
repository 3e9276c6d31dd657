package io.windlass.metrics.promql;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The warnings and infos that accompany a result. */
final class Remarks {

    private static final int MAX_OF_A_KIND = 10;

    private final String query;
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> infos = new LinkedHashSet<>();

    Remarks(String query) {
        this.query = query;
    }

    void warn(String message, int position) {
        add(warnings, "PromQL warning: " + message, position);
    }

    void inform(String message, int position) {
        add(infos, "PromQL info: " + message, position);
    }

    private void add(Set<String> remarks, String message, int position) {
        if (remarks.size() < MAX_OF_A_KIND) {
            remarks.add(message + " (" + Lexer.place(query, position) + ")");
        }
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    List<String> infos() {
        return List.copyOf(infos);
    }
}
