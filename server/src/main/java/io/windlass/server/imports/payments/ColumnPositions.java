package io.windlass.server.imports.payments;

import io.windlass.base.csv.Row;
import io.windlass.server.imports.rows.UnclearFileException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The position of each column in a row.
 *
 * @param places the index of each column, from 0
 */
record ColumnPositions(Map<PaymentColumn, Integer> places) {
    /** The order of files without a heading: from,to,amount,currency,id[,time]. */
    static final ColumnPositions USUAL = usual();

    /** The advice for an ambiguous heading. */
    static final String NAME_THEM = "name the columns from,to,amount,currency,id[,time]";

    private static final int NAMES_MIN = 3;

    /** A row with an amount is a payment, even between accounts called payer and payee. */
    private static final String AMOUNT = "\\P{L}*[0-9]\\P{L}*";

    private static ColumnPositions usual() {
        Map<PaymentColumn, Integer> places = new EnumMap<>(PaymentColumn.class);
        for (PaymentColumn column : PaymentColumn.values()) {
            places.put(column, places.size());
        }
        return new ColumnPositions(places);
    }

    /**
     * Reads a row as a heading; empty if it is not one.
     *
     * @throws UnclearFileException if it names some columns, and others twice or not at all
     */
    static Optional<ColumnPositions> of(Row row) throws UnclearFileException {
        if (row.cells().stream().anyMatch(cell -> cell.matches(AMOUNT))) {
            return Optional.empty();
        }
        Map<PaymentColumn, Integer> places = new EnumMap<>(PaymentColumn.class);
        List<PaymentColumn> twice = new ArrayList<>();
        for (int i = 0; i < row.cells().size(); i++) {
            Optional<PaymentColumn> column = PaymentColumn.named(row.cell(i));
            if (column.isPresent() && places.putIfAbsent(column.get(), i) != null) {
                twice.add(column.get());
            }
        }
        if (places.size() < NAMES_MIN) {
            return Optional.empty();
        }
        // Files often have two date columns, and neither is posted.
        twice.remove(PaymentColumn.TIME);
        List<PaymentColumn> missing = new ArrayList<>(List.of(PaymentColumn.values()));
        missing.remove(PaymentColumn.TIME);
        missing.removeAll(places.keySet());
        if (!missing.isEmpty() || !twice.isEmpty()) {
            String trouble = missing.isEmpty() ? "more than one column " : "no column ";
            PaymentColumn named = missing.isEmpty() ? twice.get(0) : missing.get(0);
            throw new UnclearFileException(
                    row.number(), trouble + named.name().toLowerCase(Locale.ROOT) + " in the heading; " + NAME_THEM);
        }
        return Optional.of(new ColumnPositions(places));
    }

    /** Whether {@code row} repeats this heading, as happens in concatenated files. */
    boolean isRepeatedBy(Row row) {
        return places.entrySet().stream()
                .allMatch(
                        place -> PaymentColumn.named(row.cell(place.getValue())).equals(Optional.of(place.getKey())));
    }

    /** Whether the file has a time column. */
    boolean hasTimes() {
        return places.containsKey(PaymentColumn.TIME);
    }

    /** The cell of a column, empty text if there is none. */
    String cell(Row row, PaymentColumn column) {
        return row.cell(places.getOrDefault(column, -1));
    }
}
