package io.windlass.server.imports;

import io.windlass.server.imports.payments.DecimalMark;
import io.windlass.server.imports.rows.FileEncoding;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a journal of plain-text accounting. Directives that would change its meaning, such as
 * {@code include} and {@code alias}, are refused; {@code hledger print} resolves them.
 */
final class Journal {
    static final String ADVICE = "; import the output of: hledger print -x --real";

    private static final Pattern HEAD =
            Pattern.compile(
                    "([0-9]{4}[-/.][0-9]{1,2}[-/.][0-9]{1,2})(?:=\\S+)?"
                            + "(?:\\s+[*!]?\\s*(?:\\(([^)]*)\\))?(.*))?");
    private static final Pattern IGNORED =
            Pattern.compile("[#*%~].*|(account|commodity|payee|tag|P)\\s.*");
    private static final Pattern NAME = Pattern.compile("(?i).*[.](journal|ledger|hledger)");

    private final List<JournalTransaction> entries = new ArrayList<>();
    private final DecimalMark mark = new DecimalMark();
    private Optional<Character> decimal;
    private Optional<JournalTransaction> open = Optional.empty();
    private boolean isInComment;
    private boolean isInDirective;

    private Journal(Optional<Character> decimal) {
        this.decimal = decimal;
    }

    /** Whether a file has a journal's extension, or an indented posting below a date. */
    static boolean isOne(Path file, Charset charset) throws IOException {
        try (BufferedReader lines = FileEncoding.reader(file, charset)) {
            String before = "";
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String text = content(line);
                if (HEAD.matcher(before).matches()
                        && !before.contains("\t")
                        && text.matches("\\s+\\P{N}.*")) {
                    return true;
                }
                before = text.isEmpty() ? before : text;
            }
        }
        return NAME.matcher(file.toString()).matches();
    }

    static List<ImportedTransfer> read(Path file, Charset charset, BankOptions options)
            throws IOException {
        Journal journal = new Journal(options.decimal);
        try (BufferedReader lines = FileEncoding.reader(file, charset)) {
            long number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                journal.take(++number, content(line));
            }
        }
        char decimal = journal.mark.found(journal.decimal);
        List<ImportedTransfer> bookings = new ArrayList<>();
        for (JournalTransaction entry : journal.entries) {
            bookings.addAll(entry.bookings(decimal, options.currency));
        }
        return bookings;
    }

    private static String content(String line) {
        return line.replace("\uFEFF", "").replace('\u00a0', ' ').split(";", 2)[0].stripTrailing();
    }

    private void take(long number, String line) throws UnclearFileException {
        if (isInComment || line.equals("comment")) {
            isInComment = !line.equals("end comment");
        } else if (!line.isEmpty() && !Character.isWhitespace(line.charAt(0))) {
            begin(number, line);
        } else if (!line.isEmpty() && !isInDirective) {
            open.orElseThrow(
                            () ->
                                    new UnclearFileException(
                                            number, "a posting has no date above it"))
                    .add(number, line.strip(), mark);
        }
    }

    private void begin(long number, String line) throws UnclearFileException {
        Matcher head = HEAD.matcher(line);
        isInDirective = !head.matches();
        if (!isInDirective) {
            open =
                    Optional.of(
                            new JournalTransaction(
                                    number,
                                    DateOrder.YMD.read(number, head.group(1)),
                                    Objects.toString(head.group(2), ""),
                                    Objects.toString(head.group(3), "").strip()));
            entries.add(open.get());
        } else if (line.matches("decimal-mark\\s+[.,]")) {
            decimal = Optional.of(line.charAt(line.length() - 1));
        } else if (!IGNORED.matcher(line).matches()) {
            throw new UnclearFileException(number, "\"" + line + "\" is not supported" + ADVICE);
        }
    }
}
