package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.field.Read;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount as a settlement file writes it.
 *
 * @param text the cell
 * @param digits the digits with their points and commas
 * @param currencies the codes that its symbol or code may mean; empty if it has neither
 */
record SettledAmount(String text, String digits, boolean isNegative, List<String> currencies) {
    private static final int CHARS_MAX = 60;
    private static final int GROUP = 3;

    /** Digits and their marks between affixes. The dot of {@code Fr.} or {@code kr.} is no mark. */
    private static final Pattern AMOUNT =
            Pattern.compile("([^0-9]*?)((?:(?<!\\p{L})[.,])?[0-9](?:[0-9.,'’\\h]*[0-9])?)([^0-9]*)");

    private static final Pattern PLAIN = Pattern.compile("-?[0-9]+([.][0-9]+)?");
    private static final Pattern SIGNS = Pattern.compile("[-−+()\\h]|(?<=\\p{L})[.]");
    private static final Pattern SPACES = Pattern.compile("['’\\h]");

    /** Groups of three, or of two before the last one, as in India. */
    private static final Pattern WHOLE = Pattern.compile("[0-9]*|[1-9][0-9]{0,2}([.,][0-9]{2,3})*[.,][0-9]{3}");

    private static final Map<String, String> SYMBOLS = Map.ofEntries(
            Map.entry("€", "EUR"),
            Map.entry("£", "GBP"),
            Map.entry("US$", "USD"),
            Map.entry("R$", "BRL"),
            Map.entry("$", "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP"),
            Map.entry("¥", "JPY CNY"),
            Map.entry("₹", "INR"),
            Map.entry("₩", "KRW"),
            Map.entry("FR", "CHF"),
            Map.entry("KR", "SEK NOK DKK ISK"),
            Map.entry("RS", "INR PKR LKR NPR"),
            Map.entry("ZŁ", "PLN"),
            Map.entry("KČ", "CZK"));

    /** Reads a cell; empty if it is no number with at most a sign and a currency. */
    static Optional<SettledAmount> of(String text) {
        if (text.length() > CHARS_MAX) {
            return Optional.empty();
        }
        if (PLAIN.matcher(text).matches()) {
            return Optional.of(new SettledAmount(text, text.replace("-", ""), text.startsWith("-"), List.of()));
        }
        Matcher parts = AMOUNT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String affix = parts.group(1) + parts.group(3);
        String symbol = SIGNS.matcher(affix).replaceAll("").toUpperCase(Locale.ROOT);
        String codes = SYMBOLS.getOrDefault(symbol, symbol);
        return codes.matches("([A-Z]{3,12} ?)*")
                ? Optional.of(new SettledAmount(
                        text,
                        SPACES.matcher(parts.group(2)).replaceAll(""),
                        affix.matches(".*[-−(].*"),
                        codes.isEmpty() ? List.of() : List.of(codes.split(" ", -1))))
                : Optional.empty();
    }

    /** Whether its one mark may be a decimal mark or separate thousands, as in {@code 100.000}. */
    private boolean isAmbiguous() {
        int mark = lastMark();
        return mark > 0
                && mark <= GROUP
                && digits.length() - mark - 1 == GROUP
                && digits.charAt(0) != '0'
                && digits.lastIndexOf('.', mark - 1) < 0
                && digits.lastIndexOf(',', mark - 1) < 0;
    }

    /** The decimal mark that its form proves, if it proves one. */
    Optional<Character> decimalMark() {
        int last = lastMark();
        if (last < 0 || isAmbiguous()) {
            return Optional.empty();
        }
        char mark = digits.charAt(last);
        return Optional.of(digits.indexOf(mark) == last ? mark : other(mark));
    }

    /** Its unsigned value with a decimal mark; empty if its marks do not fit that one. */
    Optional<BigDecimal> value(char decimalMark) {
        int mark = digits.indexOf(decimalMark);
        String whole = mark < 0 ? digits : digits.substring(0, mark);
        String part = mark < 0 ? "" : digits.substring(mark + 1);
        return part.indexOf('.') < 0
                        && part.indexOf(',') < 0
                        && WHOLE.matcher(whole).matches()
                ? Optional.of(new BigDecimal("0" + whole.replace(String.valueOf(other(decimalMark)), "") + "." + part))
                : Optional.empty();
    }

    /**
     * Its unsigned minor units, or the reason why they are unclear.
     *
     * @param fileMark the decimal mark of its file, if the request or other amounts give one
     */
    Read<Long> units(int scale, Optional<Character> fileMark) {
        Optional<Character> known = decimalMark().or(() -> fileMark);
        if (known.isPresent() || !isAmbiguous()) {
            return units(scale, known.orElse('.'));
        }
        char mark = digits.charAt(lastMark());
        if (units(scale, mark) instanceof Read.Bad<Long> || (scale == 0 && mark == ',')) {
            return units(scale, other(mark));
        }
        return scale >= GROUP && mark == '.'
                ? units(scale, mark)
                : Read.bad(
                        Upload.UNREADABLE,
                        "",
                        "'" + text + "' may have decimals or thousands:" + " send decimal_mark=point or comma");
    }

    private Read<Long> units(int scale, char decimalMark) {
        return value(decimalMark)
                .map(value -> value.movePointRight(scale).stripTrailingZeros())
                .filter(units -> units.scale() <= 0
                        && units.compareTo(BigDecimal.valueOf(Seller.AMOUNT_MAX * Payment.ORDERS_MAX)) <= 0)
                .map(units -> Read.good(units.longValueExact()))
                .orElseGet(() -> Read.bad(
                        Upload.UNREADABLE, "", "'" + text + "' is not an amount with up to " + scale + " decimals"));
    }

    private int lastMark() {
        return Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
    }

    private static char other(char mark) {
        return mark == '.' ? ',' : '.';
    }
}
