package io.windlass.server.imports;

import io.windlass.base.csv.Row;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The heading of a bank's table.
 *
 * @param places the index of each column that it names
 */
record BankHeading(Row row, Map<Column, Integer> places) {
    private static final Pattern UNIT =
            Pattern.compile("(?i)\\s*[(\\[]([A-Z]{3}|\\p{Sc})[)\\]]$| (?:in )?(EUR|USD|GBP|CHF)$");

    /** The columns with the names that banks give them, the preferred name first. */
    enum Column {
        DATE(
                "bookingdate postingdate postdate posteddate buchungstag buchungsdatum "
                        + "buchung date datum fecha transactiondate dateopération completeddate "
                        + "starteddate valuedate wertstellung datetime timestamp time"),
        AMOUNT("amount transactionamount betrag umsatz bedrag montant importe value"),
        DEBIT("debit debitamount withdrawal withdrawals paidout moneyout soll débit"),
        CREDIT("credit creditamount deposit deposits paidin moneyin haben crédit"),
        SIDE(
                "debitcredit creditdebit creditdebitindicator drcr crdr dc cd sollhaben"
                        + " sh afbij direction"),
        TYPE("type transactiontype"),
        FEE("fee"),
        STATUS("state status"),
        CURRENCY("currency ccy currencycode währung waehrung devise moneda"),
        PARTY(
                "counterparty counterpartyname payee partnername merchant name "
                        + "beguenstigterzahlungspflichtiger auftraggeberempfänger empfänger "
                        + "naamomschrijving"),
        DESCRIPTION(
                "description transactiondescription memo verwendungszweck purpose "
                        + "narrative details paymentreference mededelingen omschrijving libellé "
                        + "concepto buchungstext"),
        REFERENCE("transactionid id reference ref endtoendid"),
        FROM("from fromaccount"),
        TO("to toaccount"),
        /** Marks a table of businesses. */
        LATITUDE("latitude lat");

        private final String names;

        Column(String names) {
            this.names = names;
        }
    }

    static BankHeading of(Row row) {
        List<String> cells = row.cells().stream().map(BankHeading::letters).toList();
        Map<Column, Integer> places = new EnumMap<>(Column.class);
        for (Column column : Column.values()) {
            Arrays.stream(column.names.split(" ", -1))
                    .filter(cells::contains)
                    .findFirst()
                    .ifPresent(name -> places.put(column, cells.indexOf(name)));
        }
        return new BankHeading(row, places);
    }

    boolean has(Column column) {
        return places.containsKey(column);
    }

    boolean hasAmounts() {
        return has(Column.AMOUNT) || (has(Column.DEBIT) && has(Column.CREDIT));
    }

    /** The cell of a column; empty if the table has no such column. */
    String cell(Row other, Column column) {
        return other.cell(places.getOrDefault(column, -1));
    }

    /** The currency in a column name such as {@code Amount (EUR)}. */
    Optional<String> currency() {
        Matcher unit = UNIT.matcher(cell(row, has(Column.AMOUNT) ? Column.AMOUNT : Column.DEBIT));
        return unit.find()
                ? Optional.of(unit.group(unit.group(1) == null ? 2 : 1))
                : Optional.empty();
    }

    private static String letters(String name) {
        String usual = Normalizer.normalize(name, Normalizer.Form.NFKC);
        return UNIT.matcher(usual)
                .replaceFirst("")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]", "");
    }
}
