package io.windlass.server.imports.rows;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * Reads CSV rows (RFC 4180) one by one, so that a stray quote spoils only its own row. Empty rows
 * are skipped.
 */
public final class CsvRowReader implements Closeable {
    /** A quoted cell may contain line breaks; this limit keeps it from swallowing the file. */
    private static final int LINES_PER_ROW = 5;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final BufferedReader text;
    private final CSVFormat format;
    private final Deque<String> ahead = new ArrayDeque<>();
    private long number;

    /** Opens a file. */
    public CsvRowReader(Path file, Charset charset, char separator) throws IOException {
        text = FileEncoding.reader(file, charset);
        format =
                CSVFormat.RFC4180
                        .builder()
                        .setDelimiter(separator)
                        .setIgnoreSurroundingSpaces(separator != '\t')
                        .get();
    }

    /** The next row, empty at the end. */
    public Optional<Row> next() throws IOException {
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
            List<String> cells = new ArrayList<>();
            if (rows.hasNext()) {
                rows.next().forEach(cell -> cells.add(trimmed(cell)));
            }
            while (!cells.isEmpty() && cells.get(cells.size() - 1).isEmpty()) {
                cells.remove(cells.size() - 1);
            }
            return Optional.of(cells);
        } catch (UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** Also trims non-breaking spaces, which spreadsheets and web pages use. */
    private static String trimmed(String cell) {
        return cell.replace('\u00a0', ' ').strip();
    }
}
