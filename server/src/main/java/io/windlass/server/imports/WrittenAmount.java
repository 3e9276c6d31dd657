package io.windlass.server.imports;

import io.windlass.base.csv.Row;
import io.windlass.server.imports.rows.DecimalMark;
import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount as written in a file, such as {@code -$1,250.00}, {@code (12.50)} or {@code 3,00- EUR}.
 *
 * @param line its line in the file
 * @param digits the digits with their separators, without a sign
 * @param commodity a code or a currency sign; empty if there is none
 */
record WrittenAmount(long line, String digits, boolean isNegative, String commodity) {
    private static final String COMMODITY = "(\"[^\"]+\"|[\\p{L}\\p{Sc}]*)";
    private static final Pattern FORM = Pattern.compile("([-+(]?) *"
            + COMMODITY
            + " *([-+(]?) *([.,]?[0-9](?:[0-9.,' \u2019]*[0-9])?) *([-+)]?) *"
            + COMMODITY
            + "\\)?");
    private static final Map<String, String> SIGNS = Map.of("$", "USD", "€", "EUR", "£", "GBP", "¥", "JPY", "₹", "INR");

    /** The signs that several currencies share, with a pattern of their codes. */
    private static final Map<String, String> SHARED_SIGNS =
            Map.of("$", ".*USD.*|..D|ARS|BRL|CLP|COP|CUP|CVE|DOP|MOP|MXN|NIO|TOP|UYU|WST", "¥", "JPY|CNY|CNH|RMB");

    static WrittenAmount of(long line, String text) throws UnclearFileException {
        String usual = Normalizer.normalize(text, Normalizer.Form.NFKC).replaceAll("[\u2212\u2013]", "-");
        Matcher parts = FORM.matcher(usual.strip());
        if (!parts.matches()) {
            throw new UnclearFileException(line, "\"" + text + "\" is no amount");
        }
        String after = parts.group(6).toUpperCase(Locale.ROOT);
        boolean isSide = Set.of("DR", "CR", "S", "H").contains(after);
        String signs = parts.group(1) + parts.group(3) + parts.group(5);
        return new WrittenAmount(
                line,
                parts.group(4).replaceFirst("^(?=[.,])", "0"),
                signs.contains("-") || signs.contains("(") || after.equals("DR") || after.equals("S"),
                (parts.group(2) + (isSide ? "" : after)).replace("\"", ""));
    }

    /** Whether a cell has an amount other than zero. */
    static boolean isFilled(String cell) {
        return cell.chars().anyMatch(one -> Character.digit(one, 10) > 0);
    }

    /**
     * Refuses a sign that would count as the {@code usual} currency, but belongs to another one. If all amounts
     * of that currency have the sign, it is only the format of a spreadsheet.
     */
    static void refuseForeignSigns(List<WrittenAmount> amounts, Optional<String> usual) throws UnclearFileException {
        Map<String, Set<String>> spellings = new HashMap<>();
        for (WrittenAmount amount : amounts) {
            if (usual.isPresent() && isFilled(amount.digits)) {
                String code = amount.currency(usual);
                Set<String> signs = spellings.computeIfAbsent(code, any -> new TreeSet<>());
                if (signs.add(amount.commodity) && signs.size() > 1) {
                    amount.requireSignsOf(code, signs);
                }
            }
        }
    }

    private void requireSignsOf(String code, Set<String> signs) throws UnclearFileException {
        for (String sign : signs) {
            if (SHARED_SIGNS.containsKey(sign) && !code.matches(SHARED_SIGNS.get(sign))) {
                throw new UnclearFileException(
                        line, sign + " is no sign of " + code + "; replace it with a code, such as " + SIGNS.get(sign));
            }
        }
    }

    /** Passes the digits to {@code mark}, which infers the file's decimal mark. */
    void teach(DecimalMark mark, String currency) {
        mark.learn(new Row(line, List.of(), true), digits, currency);
    }

    BigDecimal value(char decimalMark) throws UnclearFileException {
        try {
            BigDecimal value = new BigDecimal(DecimalMark.plain(digits, decimalMark));
            return isNegative ? value.negate() : value;
        } catch (NumberFormatException e) {
            throw new UnclearFileException(line, "\"" + digits + "\" is no amount");
        }
    }

    /** The currency code; {@code usual} applies if the amount has none, or an ambiguous symbol. */
    String currency(Optional<String> usual) throws UnclearFileException {
        boolean isOpen = commodity.isEmpty() || SHARED_SIGNS.containsKey(commodity);
        String name = isOpen ? usual.orElse(commodity) : commodity;
        if (name.isEmpty()) {
            throw new UnclearFileException(line, "the amount has no currency; use --currency EUR, for example");
        }
        return SIGNS.getOrDefault(
                name, Normalizer.normalize(name, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT));
    }
}
