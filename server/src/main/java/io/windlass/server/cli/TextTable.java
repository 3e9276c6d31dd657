package io.windlass.server.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/** A table with aligned columns, for people. */
public final class TextTable {
    private static final int GAP = 2;

    private final List<List<String>> rows = new ArrayList<>();
    private final int[] widths;

    /** Begins a table with this row, usually its headings. */
    public TextTable(Object... first) {
        widths = new int[first.length];
        add(first);
    }

    /** Adds a row. A null is shown as a dash, and no cell can control the terminal. */
    public TextTable add(Object... cells) {
        List<String> row = Arrays.stream(cells).map(TextTable::text).toList();
        for (int i = 0; i < widths.length; i++) {
            widths[i] = Math.max(widths[i], width(row.get(i)));
        }
        rows.add(row);
        return this;
    }

    private static String text(Object cell) {
        return cell == null ? "-" : cell.toString().replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }

    private static int width(String text) {
        return text.codePointCount(0, text.length());
    }

    @Override
    public String toString() {
        StringJoiner lines = new StringJoiner("\n");
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i)).append(" ".repeat(widths[i] + GAP - width(row.get(i))));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines.toString();
    }
}
