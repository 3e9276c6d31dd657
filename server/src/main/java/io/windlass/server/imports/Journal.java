package io.windlass.server.imports;

import io.windlass.server.imports.rows.DecimalMark;
import io.windlass.server.imports.rows.FileEncoding;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a journal of plain-text accounting. Directives that would change its meaning, such as
 * {@code include} and {@code alias}, are refused; {@code hledger print} resolves them.
 */
final class Journal {
    static final String ADVICE = "; import the output of: hledger print -x --real";

    private static final Pattern HEAD = Pattern.compile(
            "([0-9]{4}[-/.][0-9]{1,2}[-/.][0-9]{1,2})(?:=\\S+)?" + "(?:\\s+[*!]?\\s*(?:\\(([^)]*)\\))?(.*))?");
    private static final Pattern IGNORED = Pattern.compile("[#*%~].*|(account|payee|tag|P)\\s.*");

    /** In a comment, a {@code date:} tag or brackets give a posting its own date, whose year may be missing. */
    private static final Pattern OWN_DATE =
            Pattern.compile("(?:[\\s,;]date:\\s*|\\[(?=[-/.=0-9]+]))(?:([0-9]{4})[-/.])?([0-9]{1,2}[-/.][0-9]{1,2})");

    private static final String OTHERS = "*";
    private static final Pattern NAME = Pattern.compile("(?i).*[.](journal|ledger|hledger)");

    private final List<JournalTransaction> entries = new ArrayList<>();

    /** The decimal marks that {@code commodity} directives declare, by commodity. */
    private final Map<String, Character> formats = new HashMap<>();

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
                if (HEAD.matcher(before).matches() && !before.contains("\t") && text.matches("\\s+\\P{N}.*")) {
                    return true;
                }
                before = text.isEmpty() ? before : text;
            }
        }
        return NAME.matcher(file.toString()).matches();
    }

    static Book read(Path file, Charset charset, BankOptions options) throws IOException {
        Journal journal = new Journal(options.decimal);
        try (BufferedReader lines = FileEncoding.reader(file, charset)) {
            long number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                journal.take(++number, content(line));
                journal.checkDates(number, line);
            }
        }
        WrittenAmount.refuseForeignSigns(
                journal.entries.stream().flatMap(JournalTransaction::amounts).toList(), options.currency);
        ToIntFunction<String> marks = journal.marks();
        List<ImportedTransfer> bookings = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (JournalTransaction entry : journal.entries) {
            if (!bookings.addAll(entry.bookings(marks, options.currency))) {
                skipped.add(Book.skip(entry.line(), "it moves nothing"));
            }
        }
        Map<String, Map<String, BigDecimal>> balances = new HashMap<>();
        int checked = 0;
        for (JournalTransaction entry : journal.entries.stream()
                .sorted(Comparator.comparing(JournalTransaction::date))
                .toList()) {
            checked += entry.check(balances, marks, options.currency);
        }
        return new Book(
                Book.Kind.UNCHECKED,
                bookings,
                List.of("format: journal, with "
                        + journal.entries.size()
                        + " entries; balance assertions checked: "
                        + checked),
                skipped);
    }

    /** The decimal mark of each commodity: its declared one, or that of all others together. */
    private ToIntFunction<String> marks() throws UnclearFileException {
        Map<String, DecimalMark> learnt = new HashMap<>();
        entries.stream().flatMap(JournalTransaction::amounts).forEach(amount -> {
            String group = formats.containsKey(amount.commodity()) && decimal.isEmpty() ? amount.commodity() : OTHERS;
            // In a journal 1.250 is a fraction, unless something shows that the
            // mark is a comma.
            if (!amount.digits().matches("[0-9]+[.][0-9]{3}")) {
                amount.teach(learnt.computeIfAbsent(group, any -> new DecimalMark()), "");
            }
        });
        Map<String, Character> marks = new HashMap<>(decimal.isEmpty() ? formats : Map.of());
        for (Map.Entry<String, DecimalMark> group : learnt.entrySet()) {
            marks.put(
                    group.getKey(),
                    group.getValue()
                            .found(Optional.ofNullable(marks.get(group.getKey()))
                                    .or(() -> decimal)));
        }
        return commodity -> marks.getOrDefault(commodity, marks.getOrDefault(OTHERS, decimal.orElse('.')));
    }

    /**
     * Takes the sample amount of a {@code commodity} or {@code format} directive, if it has a
     * decimal mark.
     */
    private void declare(long number, String sample) throws UnclearFileException {
        if (sample.replaceAll("\"[^\"]*\"", "").chars().noneMatch(Character::isDigit)) {
            return;
        }
        Matcher bare = Pattern.compile("(?<=[0-9])[.,](?![0-9])").matcher(sample);
        WrittenAmount amount = WrittenAmount.of(number, bare.replaceFirst(found -> found.group() + "00"));
        String marks = amount.digits().replaceAll("[^.,]", "");
        if (!marks.isEmpty()) {
            char last = marks.charAt(marks.length() - 1);
            formats.put(amount.commodity(), marks.indexOf(last) == marks.length() - 1 ? last : last == '.' ? ',' : '.');
        }
    }

    private static String content(String line) {
        return line.replace("\uFEFF", "")
                .replace('\u00a0', ' ')
                .split(";", 2)[0]
                .stripTrailing();
    }

    private void take(long number, String line) throws UnclearFileException {
        if (isInComment || line.equals("comment")) {
            isInComment = !line.equals("end comment");
        } else if (!line.isEmpty() && !Character.isWhitespace(line.charAt(0))) {
            begin(number, line);
        } else if (isInDirective && line.strip().startsWith("format ")) {
            declare(number, line.strip().substring("format ".length()));
        } else if (!line.isEmpty() && !isInDirective) {
            open.orElseThrow(() -> new UnclearFileException(number, "a posting has no date above it"))
                    .add(number, line.strip());
        }
    }

    /** Refuses a posting with another date than its entry, since both sides of a transfer count on one day. */
    private void checkDates(long number, String line) throws UnclearFileException {
        int comment = line.indexOf(';');
        if (comment <= 0
                || isInComment
                || isInDirective
                || open.filter(JournalTransaction::hasPostings).isEmpty()) {
            return;
        }
        LocalDate date = open.orElseThrow().date();
        Matcher own = OWN_DATE.matcher(line.substring(comment));
        while (own.find()) {
            String year = Objects.toString(own.group(1), String.valueOf(date.getYear()));
            if (!DateOrder.YMD.read(number, year + "-" + own.group(2)).equals(date)) {
                throw new UnclearFileException(
                        number,
                        "a posting has another date than its entry; remove that date,"
                                + " or write one entry for each date, with a transit account between them");
            }
        }
    }

    private void begin(long number, String line) throws UnclearFileException {
        Matcher head = HEAD.matcher(line);
        isInDirective = !head.matches();
        if (!isInDirective) {
            open = Optional.of(new JournalTransaction(
                    number,
                    DateOrder.YMD.read(number, head.group(1)),
                    Objects.toString(head.group(2), ""),
                    Objects.toString(head.group(3), "").strip()));
            entries.add(open.get());
        } else if (line.matches("decimal-mark\\s+[.,]")) {
            decimal = Optional.of(line.charAt(line.length() - 1));
        } else if (line.matches("commodity\\s.*")) {
            declare(number, line.substring("commodity".length()).strip());
        } else if (!IGNORED.matcher(line).matches()) {
            throw new UnclearFileException(number, "\"" + line + "\" is not supported" + ADVICE);
        }
    }
}
