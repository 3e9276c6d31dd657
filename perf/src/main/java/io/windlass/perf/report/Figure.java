package io.windlass.perf.report;

import io.windlass.edge.http.pages.Resources;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A row of the report, as {@code figures.txt} defines it.
 *
 * @param table the heading of its table
 * @param part the part of {@code perf/parts} that measures it
 * @param title the measured quantity, with its unit
 * @param key the key of the node's value in the part's output
 * @param peer the name of the peer or limit
 * @param peerKey the key of that one's value
 * @param label the name of the work in the chart; empty if the chart leaves the row out
 */
record Figure(String table, String part, String title, String key, String peer, String peerKey, String label) {
    static final List<Figure> ALL = read();

    /** All rows but those of {@code scripts/bench against}. */
    static final List<Figure> ON_PAGE =
            ALL.stream().filter(figure -> !figure.part().startsWith("against")).toList();

    /** Whether the value is a cost, of which less is better; the key ends with the unit. */
    boolean isCost() {
        return key.matches(".*_(us|ms|percent|mb|bytes|cpu_s_per_million)");
    }

    /** The direction in which its ratio is better. */
    String better() {
        return isCost() ? "lower" : "higher";
    }

    private static List<Figure> read() {
        List<Figure> figures = new ArrayList<>();
        String table = "";

        for (String line : new String(Resources.read("/figures.txt"), StandardCharsets.UTF_8)
                .lines()
                .toList()) {
            if (line.startsWith("[")) {
                table = line.substring(1, line.length() - 1);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] cell = (line + " | ").split(" \\| ", -1);
                figures.add(new Figure(table, cell[0], cell[1], cell[2], cell[3], cell[4], cell[5]));
            }
        }

        return List.copyOf(figures);
    }
}
