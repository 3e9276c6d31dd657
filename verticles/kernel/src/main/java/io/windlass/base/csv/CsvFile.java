package io.windlass.base.csv;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A text that can be read several times, since its separator is found by trying. */
public record CsvFile(Text text, Quotes quotes) {
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    /** The rows allowed above the header row, for a title and notes. */
    private static final int ROWS_ABOVE = 30;

    /** A spreadsheet may begin its file with a line that names the separator. */
    private static final String SEPARATOR_LINE = "sep=";

    /** The source of a file. */
    public interface Text {
        /** Reads from the beginning. */
        BufferedReader open() throws IOException;
    }

    /** Recognizes a header row. */
    public interface Columns<C> {
        /** The columns that a row names; empty if it is not the header row. */
        Optional<C> of(Row row) throws IOException;
    }

    /** The treatment of quotes that do not match. */
    public enum Quotes {
        /**
         * Their row is not {@linkplain Row#isWhole whole}. Rows are numbered by their first line.
         */
        STRICT,
        /** They are read as a spreadsheet reads them, and rows are numbered as it numbers them. */
        LENIENT
    }

    /**
     * The header row of a file.
     *
     * @param columns what the caller has made of the row
     */
    public record Header<C>(char separator, Row row, C columns) {}

    /** The separators to try; first the one that the file names, if any. */
    public List<Character> separators() throws IOException {
        try (BufferedReader lines = text.open()) {
            String line = Optional.ofNullable(lines.readLine()).orElse("").replace("\uFEFF", "");
            char named = line.startsWith(SEPARATOR_LINE) && line.length() > SEPARATOR_LINE.length()
                    ? line.charAt(SEPARATOR_LINE.length())
                    : '"';
            return Stream.concat(Stream.of(named), SEPARATORS.stream())
                    .filter(one -> one != '"')
                    .distinct()
                    .toList();
        }
    }

    /** Finds the separator and the first row for which {@code columns} returns something. */
    public <C> Optional<Header<C>> header(Columns<C> columns) throws IOException {
        for (char separator : separators()) {
            try (CsvReader rows = rows(separator)) {
                for (int i = 0; i < ROWS_ABOVE; i++) {
                    Optional<Row> row = rows.next();
                    Optional<C> found = row.isPresent() ? columns.of(row.get()) : Optional.empty();
                    if (found.isPresent()) {
                        return Optional.of(new Header<>(separator, row.get(), found.get()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Reads all rows. */
    public CsvReader rows(char separator) throws IOException {
        return new CsvReader(text.open(), separator, quotes);
    }

    /** Reads the rows below the header row. */
    public CsvReader rowsBelow(Header<?> header) throws IOException {
        CsvReader rows = rows(header.separator);
        Optional<Row> row = rows.next();
        while (row.isPresent() && row.get().number() < header.row.number()) {
            row = rows.next();
        }
        return rows;
    }
}
