package io.windlass.server.imports;

import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a bank or card statement of OFX or QFX: version 1 in SGML, whose values have no end tags,
 * or 2 in XML.
 */
final class OfxFile {
    private static final Pattern TAG =
            Pattern.compile("<(/?[A-Za-z0-9.]+)>\\s*+(?:<!\\[CDATA\\[([^\\]]*+)]]>|([^<]*+))");

    private final BankOptions options;
    private final BankStatements statements;
    private final Map<String, String> statement = new HashMap<>();
    private final List<BankEntry> entries = new ArrayList<>();
    private Optional<Map<String, String>> open = Optional.empty();
    private boolean hasEnded;

    private OfxFile(BankOptions options) throws UnclearFileException {
        this.options = options;
        this.statements = new BankStatements("OFX", options);
    }

    static boolean isOne(String beginning) {
        return beginning.toUpperCase(Locale.ROOT).contains("<OFX>") || beginning.contains("OFXHEADER");
    }

    static Book read(String text, BankOptions options) throws UnclearFileException {
        OfxFile file = new OfxFile(options);
        long line = 1;
        int counted = 0;
        for (Matcher tag = TAG.matcher(text); tag.find(); ) {
            line += text.substring(counted, tag.start())
                    .chars()
                    .filter(one -> one == '\n')
                    .count();
            counted = tag.start();
            file.take(
                    line,
                    tag.group(1).toUpperCase(Locale.ROOT),
                    tag.group(2) == null ? unescaped(tag.group(3).strip()) : tag.group(2));
        }
        if (!file.hasEnded || file.open.isPresent() || !file.entries.isEmpty()) {
            throw new UnclearFileException("the OFX file is cut off; download it again");
        }
        return file.statements.book();
    }

    private static String unescaped(String text) {
        return text.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&quot;", "\"")
                .replace("&apos;", "'")
                .replace("&amp;", "&");
    }

    private void take(long line, String tag, String value) throws UnclearFileException {
        switch (tag) {
            case "STMTTRN" -> {
                end(line);
                open = Optional.of(new HashMap<>());
            }
            case "/STMTTRN", "/BANKTRANLIST" -> end(line);
            case "/STMTRS", "/CCSTMTRS" -> {
                statements.add(statement.getOrDefault("ACCTID", ""), Optional.empty(), entries, closing());
                entries.clear();
                statement.clear();
            }
            case "/OFX" -> hasEnded = true;
            case "INVSTMTRS" ->
                throw new UnclearFileException(line, "this is a statement of securities, which are no money");
            case "CORRECTFITID" ->
                throw new UnclearFileException(line, "the entry corrects an earlier one; reverse that one by hand");
            default -> open.orElse(statement).putIfAbsent(tag, value);
        }
    }

    /**
     * The ledger balance, which precedes the available one. It closes the statement unless it is that of a later
     * download, or the zero of a bank that tells none.
     */
    private Optional<BigDecimal> closing() {
        String end = statement.getOrDefault("DTEND", "9");
        return Optional.ofNullable(statement.get("BALAMT"))
                .filter(amount -> statement.containsKey("LEDGERBAL")
                        && amount.matches("[-+]?[0-9]+([.,][0-9]+)?")
                        && WrittenAmount.isFilled(amount)
                        && day(statement.getOrDefault("DTASOF", "")).compareTo(day(end)) <= 0
                        && entries.stream().map(BankEntry::currency).distinct().count() == 1)
                .map(amount -> new BigDecimal(amount.replace(',', '.')));
    }

    private static String day(String time) {
        return time.replaceFirst("(?<=^.{8}).*", "");
    }

    private void end(long line) throws UnclearFileException {
        if (open.isEmpty()) {
            return;
        }
        Map<String, String> fields = open.get();
        open = Optional.empty();
        BigDecimal amount = BankStatements.amount(fields.getOrDefault("TRNAMT", ""));
        if (amount.signum() > 0 && "DEBIT".equals(fields.get("TRNTYPE")) && options.flip == null) {
            throw new UnclearFileException(line, "a debit has a positive amount; use --flip or --no-flip");
        }
        // Only CURRENCY changes the unit of the amount; ORIGCURRENCY tells what it was converted
        // from.
        String currency = fields.containsKey("CURRENCY") ? fields.get("CURSYM") : statement.get("CURDEF");
        entries.add(new BankEntry(
                line,
                DateOrder.YMD.read(line, day(fields.getOrDefault("DTPOSTED", ""))),
                fields.getOrDefault("FITID", ""),
                fields.getOrDefault("FITID", ""),
                fields.getOrDefault("MEMO", ""),
                fields.getOrDefault("NAME", ""),
                amount,
                new WrittenAmount(line, "", false, Objects.toString(currency, "")).currency(options.currency)));
    }
}
