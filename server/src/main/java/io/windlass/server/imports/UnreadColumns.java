package io.windlass.server.imports;

import io.windlass.base.csv.Row;
import io.windlass.server.imports.BankHeading.Column;
import io.windlass.server.imports.rows.UnclearFileException;
import java.util.Currency;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Refuses a table whose heading casts doubt on its amounts. An option settles each doubt. */
record UnreadColumns(BankHeading heading, List<Row> rows, BankOptions options) {
    private static final Set<String> CODES = Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toSet());

    private static final String FEES = "(?!coffee).*(fees?|fee(amount|total)|gebühr(en)?|frais|commissions?)";
    private static final String FOREIGN_AMOUNTS = "(orig|foreign|fx|local|currency|transaction|fremdw|ursprung).*"
            + "(amount|betrag)|(amount|betrag|montant).*(currency|währung|devise)";

    /** For a table whose amounts neither a net amount nor a balance proves. */
    void refuseFees() throws UnclearFileException {
        if (heading.has(Column.FEE) || options.columns.containsKey(Column.FEE)) {
            return;
        }
        for (int place : named(FEES)) {
            for (Row row : rows) {
                if (WrittenAmount.isFilled(row.cell(place)) && !row.cell(place).matches(".*\\p{L}{4}.*")) {
                    throw new UnclearFileException(
                            row.number(),
                            "the column \"%s\" may have a fee; use --column fee=%d to charge it, or"
                                            .formatted(heading.row().cell(place), place + 1)
                                    + " --column fee= if the amount includes it");
                }
            }
        }
    }

    /** The column of currencies may be that of the purchase, while the amount is in the account's currency. */
    void refuseOtherCurrency() throws UnclearFileException {
        if (!heading.has(Column.CURRENCY) || options.columns.containsKey(Column.CURRENCY)) {
            return;
        }
        int[] foreign = named(FOREIGN_AMOUNTS);
        for (Row row : rows) {
            String cell = heading.cell(row, Column.CURRENCY);
            if (cell.isEmpty()) {
                continue;
            }
            Optional<String> code = Optional.of(code(cell, Optional.empty()));
            if (heading.currency().isPresent()) {
                String named = code(heading.currency().get(), code);
                if (CODES.contains(named) && !named.equals(code.get())) {
                    throw doubt(row, cell + " contradicts the heading, which has " + named);
                }
                continue;
            }
            for (int place : foreign) {
                String other = row.cell(place);
                if (WrittenAmount.isFilled(other)
                        && !digits(other)
                                .equals(digits(heading.cell(row, Column.AMOUNT)
                                        + heading.cell(row, Column.DEBIT)
                                        + heading.cell(row, Column.CREDIT)))
                        && heading.unread()
                                .mapToObj(row::cell)
                                .noneMatch(text -> CODES.contains(text.replaceAll("\\P{L}", "")))) {
                    throw doubt(
                            row,
                            cell + " may be the currency of \"" + heading.row().cell(place) + "\"");
                }
            }
        }
    }

    private int[] named(String names) {
        return heading.unread()
                .filter(place -> BankHeading.letters(heading.row().cell(place)).matches(names))
                .toArray();
    }

    private static String code(String written, Optional<String> usual) throws UnclearFileException {
        return new WrittenAmount(0, "", false, written).currency(usual);
    }

    private static String digits(String amount) {
        return amount.replaceAll("[^1-9]", "");
    }

    private UnclearFileException doubt(Row row, String trouble) {
        return new UnclearFileException(
                row.number(),
                trouble + "; use --column currency= and --currency if all amounts are in the account's currency, or"
                        + " --column currency=" + (heading.places().get(Column.CURRENCY) + 1)
                        + " if that column has theirs");
    }
}
