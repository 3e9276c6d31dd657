package io.windlass.base.csv;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads the rows of a {@link CsvFile} (RFC 4180) one by one, and skips empty ones. */
public final class CsvReader implements Closeable {
    /** A quoted cell may contain line breaks; this limit keeps it from swallowing the file. */
    private static final int LINES_PER_ROW = 40;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final BufferedReader text;
    private final CSVFormat format;
    private final Deque<String> ahead = new ArrayDeque<>();

    /** All records of a lenient file. A strict one is parsed line by line. */
    private final Optional<Iterator<CSVRecord>> records;

    private long number;

    CsvReader(BufferedReader text, char separator, CsvFile.Quotes quotes) throws IOException {
        boolean isLenient = quotes == CsvFile.Quotes.LENIENT;
        this.text = text;
        this.format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(separator != '\t')
                .setLenientEof(isLenient)
                .setTrailingData(isLenient)
                .get();
        this.records = isLenient ? Optional.of(format.parse(text).iterator()) : Optional.empty();
    }

    /** The next row, empty at the end. */
    public Optional<Row> next() throws IOException {
        while (records.isPresent() && records.get().hasNext()) {
            CSVRecord record = records.get().next();
            Row row = new Row(record.getRecordNumber(), cells(record), true);
            if (!row.cells().isEmpty()) {
                return Optional.of(row);
            }
        }
        for (String line = line(); line != null; line = line()) {
            number++;
            String content = number == 1 ? line.replace(BYTE_ORDER_MARK, "") : line;
            Row row = row(content);
            if (!row.cells().isEmpty()) {
                return Optional.of(row);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    private String line() throws IOException {
        return ahead.isEmpty() ? text.readLine() : ahead.remove();
    }

    private Row row(String line) throws IOException {
        long first = number;
        StringBuilder content = new StringBuilder(line);
        List<String> taken = new ArrayList<>();
        Optional<List<String>> cells = cells(line);
        while (cells.isEmpty() && taken.size() < LINES_PER_ROW) {
            String more = line();
            if (more == null) {
                break;
            }
            taken.add(more);
            cells = cells(content.append('\n').append(more).toString());
        }
        if (cells.isPresent()) {
            number += taken.size();
            return new Row(first, cells.get(), true);
        }
        for (int i = taken.size() - 1; i >= 0; i--) {
            ahead.addFirst(taken.get(i));
        }
        return new Row(first, List.of(line), false);
    }

    /** Splits a row into cells; empty if its quotes are unbalanced. */
    private Optional<List<String>> cells(String content) throws IOException {
        try (CSVParser parser = CSVParser.parse(content, format)) {
            Iterator<CSVRecord> rows = parser.iterator();
            return Optional.of(rows.hasNext() ? cells(rows.next()) : List.of());
        } catch (UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private static List<String> cells(CSVRecord record) {
        List<String> cells = new ArrayList<>(record.size());
        record.forEach(cell -> cells.add(trimmed(cell)));
        while (!cells.isEmpty() && cells.get(cells.size() - 1).isEmpty()) {
            cells.remove(cells.size() - 1);
        }
        return cells;
    }

    /** Also trims non-breaking spaces, which spreadsheets and web pages use. */
    private static String trimmed(String cell) {
        return cell.replace('\u00a0', ' ').strip();
    }
}
