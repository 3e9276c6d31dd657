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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The heading of a bank's table.
 *
 * @param places the index of each column that it names
 */
record BankHeading(Row row, Map<Column, Integer> places) {
    private static final Pattern UNIT =
            Pattern.compile("(?i)\\s*[(\\[]([A-Z]{3}|\\p{Sc})[)\\]]$| (?:in )?(EUR|USD|GBP|CHF)$");

    private static final Pattern WORD_END = Pattern.compile("[^\\p{L}\\p{M}]+|(?<=\\p{Ll})(?=\\p{Lu})");

    /** The columns of a payment file, in their order without a heading. */
    private static final List<Map.Entry<Column, String>> PAYMENTS = List.of(
            Map.entry(Column.FROM, "from|fromaccount|payer|payername|sender|debtor|source|debitaccount"),
            Map.entry(
                    Column.TO,
                    "to|toaccount|payee|payeename|receiver|recipient|beneficiary|creditor|destination"
                            + "|creditaccount"),
            Map.entry(Column.AMOUNT, "amount|value|sum|transactionamount|paymentamount"),
            Map.entry(Column.CURRENCY, "currency|ccy|currencycode|transactioncurrency"),
            Map.entry(Column.REFERENCE, "(transaction|payment)?(id|reference)|ref|endtoendid"));

    /**
     * The columns with the names that banks give them, the preferred name first.
     *
     * <p>The id of a transfer is a hash of its texts, so a file that could be imported once must be
     * read from the same columns for ever. The names behind {@code |} therefore count only if those
     * before it find no date or no amount.
     */
    enum Column {
        DATE("bookingdate postingdate postdate posteddate buchungstag buchungsdatum "
                + "buchung date datum fecha transactiondate dateopération completeddate "
                + "starteddate valuedate wertstellung datetime timestamp time | created "
                + "createdutc createddate transdate txndate dateposted data dato "
                + "transactiedatum boekdatum bokföringsdag dateoperation datedopération "
                + "fechaoperación belegdatum valuta valutadatum"),
        AMOUNT("amount transactionamount betrag umsatz bedrag montant importe value | gross "
                + "brutto brut bruto importo valor belopp beløb beløp kwota summa"),
        DEBIT("debit debitamount withdrawal withdrawals paidout moneyout soll débit belastung "
                + "| debits outflow lastschrift ausgang debet cargo uscite"
                + " withdrawalamount"),
        CREDIT("credit creditamount deposit deposits paidin moneyin haben crédit gutschrift "
                + "| credits inflow eingang abono entrate depositamount"),
        SIDE("debitcredit creditdebit creditdebitindicator drcr crdr dc cd sollhaben" + " sh afbij direction"),
        TYPE("type transactiontype typ"),
        FEE("fee | gebühr frais"),
        /** The amount less the fee. */
        NET("net netto"),
        BALANCE("runningbalance balance runningbal saldo saldonachbuchung solde guthaben "
                + "kontostand saldonamutatie"),
        STATUS("status state transactionstatus bookingstatus paymentstatus buchungsstatus"),
        /** PayPal's word on whether a row has changed the balance. */
        IMPACT("balanceimpact auswirkungaufguthaben"),
        CURRENCY("currency ccy currencycode währung waehrung devise moneda"),
        PARTY("counterparty counterpartyname payee partnername merchant name "
                + "beguenstigterzahlungspflichtiger auftraggeberempfänger empfänger "
                + "naamomschrijving | nom customername"),
        DESCRIPTION("description transactiondescription memo verwendungszweck purpose "
                + "narrative details paymentreference mededelingen omschrijving libellé "
                + "concepto buchungstext | itemtitle subject beschreibung"
                + " descrizione text"),
        REFERENCE("transactionid id reference ref endtoendid | balancetransactionid " + "transaktionscode"),
        /** The bank's own id, unlike a reference that the payer chose. */
        ID("transactionid transferwiseid balancetransactionid transaktionscode fitid id"),
        FROM("from fromaccount"),
        TO("to toaccount"),
        /** Stripe's list of payments has refunds without their dates. */
        REFUNDED("amountrefunded"),
        /** That list's fee is in this currency. */
        CONVERTED("convertedcurrency"),

        /** Marks a table of businesses. */
        LATITUDE("latitude lat");

        private final String names;

        Column(String names) {
            this.names = names;
        }

        /** A net amount may have the name of an amount before or after its own. */
        private Stream<String> names(boolean takesAll) {
            Stream<String> own = Arrays.stream(names.split(" ", -1)).takeWhile(name -> takesAll || !name.equals("|"));
            return this != NET
                    ? own
                    : own.flatMap(
                            net -> AMOUNT.names(true).flatMap(amount -> Stream.of(net, net + amount, amount + net)));
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The columns of a row; {@code named} are those of the options, by name or by number from 1.
     */
    static BankHeading of(Row row, Map<Column, String> named) {
        BankHeading usual = of(row, named, false);
        return usual.has(Column.DATE) && usual.hasAmounts() ? usual : of(row, named, true);
    }

    private static BankHeading of(Row row, Map<Column, String> named, boolean takesAll) {
        List<String> cells = row.cells().stream().map(BankHeading::letters).toList();
        Map<Column, Integer> places = new EnumMap<>(Column.class);
        for (Column column : Column.values()) {
            String given = named.get(column);
            if (given == null) {
                column.names(takesAll)
                        .filter(cells::contains)
                        .findFirst()
                        .ifPresent(name -> places.put(column, cells.indexOf(name)));
            } else if (given.matches("[1-9][0-9]{0,2}")) {
                places.put(column, Integer.parseInt(given) - 1);
            } else if (!given.isEmpty() && cells.contains(letters(given))) {
                places.put(
                        column,
                        row.cells().contains(given) ? row.cells().indexOf(given) : cells.indexOf(letters(given)));
            }
        }
        return new BankHeading(row, places);
    }

    /** The columns of a payment file, if the row names each of them once, or is the file's first payment. */
    static Optional<BankHeading> ofPayments(Row row, boolean isFirst, Map<Column, String> named) {
        boolean isPayment = isFirst
                && !row.cell(4).isEmpty()
                && !DateOrder.isDate(row.cell(0))
                && WrittenAmount.isFilled(row.cell(2))
                && row.cell(3).matches("\\p{L}[\\p{L}0-9]{2,11}|\\p{Sc}");
        Map<Column, Integer> places = new EnumMap<>(of(row, named).places);
        places.keySet().retainAll(List.of(Column.STATUS));
        for (Map.Entry<Column, String> column : PAYMENTS) {
            int[] found = IntStream.range(0, row.cells().size())
                    .filter(place -> letters(row.cell(place)).matches(column.getValue()))
                    .toArray();
            if (!isPayment && found.length != 1) {
                return Optional.empty();
            }
            places.put(column.getKey(), isPayment ? PAYMENTS.indexOf(column) : found[0]);
        }
        return Optional.of(new BankHeading(row, places));
    }

    /** Whether this is a payment file, whose dates are not read. */
    boolean isOfPayments() {
        return !has(Column.DATE);
    }

    boolean namesAccounts() {
        return has(Column.FROM) && has(Column.TO);
    }

    /** Returns a copy that reads the column at {@code place} as {@code column}. */
    BankHeading with(Column column, int place) {
        Map<Column, Integer> more = new EnumMap<>(places);
        more.values().removeIf(other -> other == place);
        more.put(column, place);
        return new BankHeading(row, more);
    }

    IntStream unread() {
        return IntStream.range(0, row.cells().size()).filter(place -> !places.containsValue(place));
    }

    /** The places without a role whose name has a name of {@code column} as one of its words. */
    IntStream mentioning(Column column) {
        return unread().filter(place -> WORD_END.splitAsStream(row.cell(place))
                .map(BankHeading::letters)
                .anyMatch(word -> column.names(true).anyMatch(word::equals)));
    }

    /** One sentence for each column. */
    List<String> notes() {
        return IntStream.range(0, row.cells().size())
                .filter(place -> row.number() > 0 || places.containsValue(place))
                .mapToObj(place -> "column "
                        + (place + 1)
                        + " \""
                        + row.cell(place)
                        + "\": "
                        + places.entrySet().stream()
                                .filter(one -> one.getValue() == place)
                                .map(one -> one.getKey().word())
                                .findFirst()
                                .orElse("not read"))
                .toList();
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
        return unit.find() ? Optional.of(unit.group(unit.group(1) == null ? 2 : 1)) : Optional.empty();
    }

    static String letters(String name) {
        String usual = Normalizer.normalize(name, Normalizer.Form.NFKC);
        return UNIT.matcher(usual).replaceFirst("").toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }
}
