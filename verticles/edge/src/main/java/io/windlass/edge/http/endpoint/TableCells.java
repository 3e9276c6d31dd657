package io.windlass.edge.http.endpoint;

import io.windlass.base.wire.Decimals;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Converts the members of a document to CSV cells; objects and lists become JSON. */
final class TableCells implements DocumentWriter {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");

    /** Spreadsheets evaluate a cell that starts with one of these characters as a formula. */
    private static final String FORMULA_STARTS = "=+-@\t\r";

    private final Map<String, String> cells = new HashMap<>();

    private TableCells() {}

    /** The cells of a row in the order of the columns. */
    static List<String> of(List<String> columns, Document row) {
        TableCells cells = new TableCells();
        row.write(cells);
        return columns.stream()
                .map(column -> cells.cells.getOrDefault(column, ""))
                .toList();
    }

    /** Quotes and escapes a cell if CSV requires it. */
    static String quoted(String cell) {
        boolean isPlain = cell.chars().noneMatch(c -> c == ',' || c == '"' || c < ' ');
        return isPlain ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }

    @Override
    public void text(String name, String value) {
        boolean isFormula = !value.isEmpty()
                && FORMULA_STARTS.indexOf(value.charAt(0)) >= 0
                && !NUMBER.matcher(value).matches();
        cells.put(name, isFormula ? "'" + value : value);
    }

    @Override
    public void number(String name, long value) {
        cells.put(name, Long.toString(value));
    }

    @Override
    public void decimal(String name, long units, int places) {
        cells.put(name, Decimals.shortest(units, places));
    }

    @Override
    public void decimals(String name, List<Long> units, int places) {
        json(name, out -> out.decimals(name, units, places));
    }

    @Override
    public void flag(String name, boolean value) {
        cells.put(name, Boolean.toString(value));
    }

    @Override
    public void absent(String name) {
        cells.put(name, "");
    }

    @Override
    public void object(String name, Document value) {
        cells.put(name, JsonWriter.write(value).toString());
    }

    @Override
    public void list(String name, List<? extends Document> values) {
        json(name, out -> out.list(name, values));
    }

    @Override
    public void texts(String name, List<String> values) {
        json(name, out -> out.texts(name, values));
    }

    private void json(String name, Document member) {
        cells.put(name, JsonWriter.write(member).toString());
    }
}
