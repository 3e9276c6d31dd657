package io.windlass.server.imports;

import io.windlass.base.csv.CsvFile;
import io.windlass.server.imports.BankHeading.Column;
import io.windlass.server.imports.places.BusinessImport;
import io.windlass.server.imports.rows.FileEncoding;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Recognises the kind of a file, and reads it or says why it cannot be read. */
public final class BookFile {
    private static final int BEGINNING_BYTES = 8_192;
    private static final String AS_CSV = "; export the data as CSV, camt.053, OFX or MT940";

    /** Other kinds of file, by their first bytes. */
    private static final Map<String, String> OTHERS = Map.of(
            "PK\u0003\u0004",
            "a spreadsheet or a ZIP archive",
            "\u00d0\u00cf\u0011\u00e0",
            "an Excel workbook",
            "%PDF",
            "a PDF document",
            "\u001f\u008b",
            "compressed with gzip",
            "!Type",
            "in Quicken's QIF",
            "!Account",
            "in Quicken's QIF",
            "SQLite",
            "a database",
            "\u0089PNG",
            "a picture",
            "\u00ff\u00d8\u00ff",
            "a picture");

    private BookFile() {}

    /**
     * The transfers of a file, at least one; empty if it has businesses.
     *
     * @param takesPayments whether it may be a payment file of the demo
     */
    public static Optional<Book> read(Path file, BankOptions options, boolean takesPayments) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("there is no file " + file);
        }
        String beginning;
        try (InputStream bytes = Files.newInputStream(file)) {
            beginning = new String(bytes.readNBytes(BEGINNING_BYTES), StandardCharsets.ISO_8859_1);
        }
        for (Map.Entry<String, String> other : OTHERS.entrySet()) {
            if (beginning.startsWith(other.getKey())) {
                throw new UnclearFileException("the file is " + other.getValue() + AS_CSV);
            }
        }
        Optional<Book> book = CamtFile.isOne(beginning.replace("\0", ""))
                ? Optional.of(CamtFile.read(file, options))
                : text(file, options, takesPayments);
        if (book.isPresent() && book.get().transfers().isEmpty()) {
            throw new UnclearFileException("the file has nothing to book"
                    + book.get().skipped().stream()
                            .findFirst()
                            .map(why -> "; " + why)
                            .orElse(""));
        }
        return book;
    }

    private static Optional<Book> text(Path file, BankOptions options, boolean takesPayments) throws IOException {
        Charset charset = options.encoding.isPresent() ? options.encoding.get() : FileEncoding.orWindows1252(file);
        String text = new String(Files.readAllBytes(file), charset).replace("\uFEFF", "");
        String beginning =
                text.substring(0, Math.min(text.length(), BEGINNING_BYTES)).strip();
        if (text.isBlank()) {
            throw new UnclearFileException("the file is empty");
        }
        if (beginning.contains("\0")) {
            throw new UnclearFileException("the file is no text" + AS_CSV);
        }
        if (OfxFile.isOne(beginning)) {
            return Optional.of(OfxFile.read(text, options));
        }
        if (Mt940File.isOne(beginning)) {
            return Optional.of(Mt940File.read(text, options));
        }
        if (options.statement.isPresent()) {
            throw new UnclearFileException("--statement is for camt, MT940 and OFX");
        }
        if (beginning.startsWith("<") && BusinessImport.isMap(beginning)) {
            return Optional.empty();
        }
        if (beginning.startsWith("<")) {
            throw new UnclearFileException("the file is HTML, or XML other than camt and OFX" + AS_CSV);
        }
        if (beginning.matches("(?s)\u001e?[\\[{]\\s*[\\[{\"\\]}].*")) {
            if (!BusinessImport.hasPlaces(text)) {
                throw new UnclearFileException(
                        "the file is JSON without coordinates, so it has no businesses. For money"
                                + AS_CSV.substring(1));
            }
            return Optional.empty();
        }
        if (Journal.isOne(file, charset)) {
            return Optional.of(Journal.read(file, charset, options));
        }
        CsvFile csv = FileEncoding.csv(file, charset);
        Optional<Book> book = takesPayments ? BankFile.readPayments(csv, options) : Optional.empty();
        book = book.isPresent() ? book : WiseHistory.read(csv, options);
        book = book.isPresent() ? book : BankFile.read(csv, options);
        if (book.isEmpty() && !BusinessImport.isTable(csv)) {
            throw takesPayments
                    ? new UnclearFileException("the heading is unknown; name the columns from,to,amount,currency,id")
                    : unknownTable(csv, options);
        }
        return book;
    }

    private static UnclearFileException unknownTable(CsvFile csv, BankOptions options) throws IOException {
        var header = csv.header(row -> Optional.of(BankHeading.of(row, options.columns))
                .filter(one -> row.cells().size() > 1 && (one.has(Column.DATE) || one.hasAmounts())));
        if (header.isPresent()) {
            BankHeading heading = header.get().columns();
            String role = heading.has(Column.DATE) ? "amount" : "date";
            return new UnclearFileException(
                    heading.row().number(),
                    "the heading "
                            + heading.row().cells()
                            + " has no column "
                            + role
                            + "; name it with --column "
                            + role
                            + "=NAME");
        }
        var dated = csv.header(row -> row.cells().size() > 1
                ? row.cells().stream().filter(DateOrder::isDate).findFirst()
                : Optional.empty());
        return dated.isPresent()
                ? new UnclearFileException(
                        dated.get().row().number(),
                        "no heading above this row names a date and an amount; name the"
                                + " columns or give their numbers, as in --column date=1 --column"
                                + " amount=3")
                : new UnclearFileException("the file is no journal and no table with dates and amounts, and"
                        + " has no businesses with coordinates; name their columns with --map");
    }
}
