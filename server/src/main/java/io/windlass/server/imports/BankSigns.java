package io.windlass.server.imports;

import io.windlass.base.csv.Row;
import io.windlass.server.imports.BankHeading.Column;
import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the direction of the money in each row of a bank's table: from the sign of its amount, from
 * columns for debit and credit, or from a column that names the side.
 */
final class BankSigns {
    private final BankHeading heading;
    private final BankOptions options;
    private final List<Row> rows;
    private final boolean hasTwoColumns;

    /**
     * An amount as it is written, and its side: -1 for a debit, 1 for a credit, 0 if none is named.
     */
    record Sided(WrittenAmount amount, int side) {}

    BankSigns(BankHeading found, List<Row> rows, BankOptions options) throws UnclearFileException {
        this.options = options;
        this.rows = rows;
        boolean isSigned = false;
        for (Row row : rows) {
            String amount = found.cell(row, Column.AMOUNT);
            isSigned |=
                    !amount.isEmpty() && WrittenAmount.of(row.number(), amount).isNegative();
        }
        this.hasTwoColumns = found.has(Column.DEBIT)
                && found.has(Column.CREDIT)
                && !isSigned
                && !options.columns.containsKey(Column.AMOUNT);
        this.heading = hasTwoColumns
                        || found.isOfPayments()
                        || found.has(Column.SIDE)
                        || options.columns.containsKey(Column.SIDE)
                ? found
                : withSide(found, isSigned);
    }

    /** The heading, with a column that names the sides under any name. */
    BankHeading heading() {
        return heading;
    }

    /** Single letters may mean anything, so both sides have to occur among them. */
    private BankHeading withSide(BankHeading found, boolean isSigned) throws UnclearFileException {
        List<Integer> places = IntStream.range(0, found.row().cells().size())
                .filter(place -> place == found.places().getOrDefault(Column.TYPE, -1)
                        || (!isSigned && !found.places().containsValue(place)))
                .filter(place -> rows.stream().allMatch(row -> BankWords.isSide(row.cell(place))))
                .filter(place -> found.places().containsValue(place)
                        || rows.stream().allMatch(row -> row.cell(place).length() > 2)
                        || sides(place).stream().distinct().count() == 2)
                .boxed()
                .toList();
        if (places.stream().map(this::sides).distinct().count() > 1) {
            throw new UnclearFileException(
                    found.row().number(),
                    "several columns name a side, and differ; choose one with --column side=NAME");
        }
        return places.isEmpty() ? found : found.with(Column.SIDE, places.get(0));
    }

    private List<Boolean> sides(int place) {
        return rows.stream().map(row -> BankWords.isOut(row.cell(place))).toList();
    }

    /**
     * Refuses amounts whose direction neither a side, a sign nor a balance shows, and signs that the rest of the
     * table contradicts.
     */
    void refuseUnproven(List<Sided> amounts, boolean hasBalances, boolean hasSigns) throws UnclearFileException {
        if (options.flip != null
                || namesSides()
                || heading.namesAccounts()
                || heading.has(Column.NET)
                || heading.has(Column.REFUNDED)) {
            return;
        }
        List<Row> unsigned = IntStream.range(0, rows.size())
                .filter(i -> !amounts.get(i).amount.isNegative())
                .mapToObj(rows::get)
                .toList();
        boolean isBare = !hasBalances && !hasSigns && unsigned.size() == rows.size();
        // A row whose type agrees with its sign tells the direction of all signed rows.
        boolean isConfirmed = unsigned.stream().noneMatch(this::isCharge)
                && IntStream.range(0, rows.size())
                        .anyMatch(i -> amounts.get(i).amount.isNegative()
                                ? isCharge(rows.get(i))
                                : unsigned.size() < rows.size() && isIncome(rows.get(i)));
        String cardNames = hasBalances ? "(card|karte).*" : "(card|karte|merchant).*";
        int[] cards = IntStream.range(0, heading.row().cells().size())
                .filter(place -> BankHeading.letters(heading.row().cell(place)).matches(cardNames))
                .toArray();
        long charges = unsigned.stream()
                .filter(row -> isCharge(row)
                        || IntStream.of(cards)
                                .anyMatch(place -> !row.cell(place).isEmpty()))
                .count();
        for (Row row : unsigned) {
            boolean isDoubtful = isBare || (!isConfirmed && 2 * charges > rows.size());
            if ((isDoubtful && !isIncome(row)) || BankWords.isOut(heading.cell(row, Column.TYPE))) {
                throw new UnclearFileException(
                        row.number(),
                        "nothing proves that this amount comes in; use --flip if positive amounts go out, as on"
                                + " a card, else --no-flip or --column side=NAME");
            }
        }
    }

    private boolean isCharge(Row row) {
        String type = heading.cell(row, Column.TYPE);
        return BankWords.isOut(type) || type.equalsIgnoreCase("purchase");
    }

    private boolean isIncome(Row row) {
        return BankWords.isIn(heading.cell(row, Column.TYPE))
                || BankWords.isIn(heading.cell(row, Column.IMPACT))
                || heading.cell(row, Column.AMOUNT).matches("(?i).*[0-9 ](CR|H)");
    }

    boolean namesSides() {
        return hasTwoColumns || heading.has(Column.SIDE);
    }

    Sided read(Row row) throws UnclearFileException {
        if (hasTwoColumns) {
            boolean isDebit = WrittenAmount.isFilled(heading.cell(row, Column.DEBIT));
            boolean isCredit = WrittenAmount.isFilled(heading.cell(row, Column.CREDIT));
            if (isDebit && isCredit) {
                throw new UnclearFileException(row.number(), "both debit and credit have an amount");
            }
            isDebit |= heading.cell(row, Column.CREDIT).isEmpty();
            return new Sided(
                    WrittenAmount.of(row.number(), heading.cell(row, isDebit ? Column.DEBIT : Column.CREDIT)),
                    isDebit ? -1 : 1);
        }
        WrittenAmount amount = WrittenAmount.of(row.number(), heading.cell(row, Column.AMOUNT));
        String side = heading.cell(row, Column.SIDE);
        if (heading.has(Column.SIDE) && !BankWords.isSide(side)) {
            throw new UnclearFileException(row.number(), "\"" + side + "\" is neither debit nor credit");
        }
        return new Sided(amount, !heading.has(Column.SIDE) ? 0 : BankWords.isOut(side) ? -1 : 1);
    }

    /** The meanings that a minus may have in this file. Many banks give every debit one. */
    List<BankOptions.Minus> meanings(List<Sided> all) {
        if (options.minus.isPresent()) {
            return List.of(options.minus.get());
        }
        long debits = all.stream()
                .filter(one -> one.side < 0 && WrittenAmount.isFilled(one.amount.digits()))
                .count();
        long negativeDebits = negative(all, -1);
        long negativeCredits = negative(all, 1);
        if (negativeCredits == 0 && (negativeDebits == 0 || negativeDebits == debits)) {
            return List.of(BankOptions.Minus.IGNORED);
        }
        boolean isRare = 2 * negativeDebits < Math.max(1, debits)
                && (negativeCredits == 0 || 2 * negativeCredits < all.size() - debits);
        return isRare ? List.of(BankOptions.Minus.REVERSES) : List.of(BankOptions.Minus.values());
    }

    private static long negative(List<Sided> all, int side) {
        return all.stream()
                .filter(one ->
                        one.side == side && one.amount.isNegative() && WrittenAmount.isFilled(one.amount.digits()))
                .count();
    }

    /** The amount of a row, negative if the money goes out. */
    BigDecimal value(Sided row, BankOptions.Minus minus, char decimal) throws UnclearFileException {
        BigDecimal written = row.amount.value(decimal);
        BigDecimal value = row.side == 0
                ? written
                : (minus == BankOptions.Minus.IGNORED ? written.abs() : written).multiply(BigDecimal.valueOf(row.side));
        return options.flips() ? value.negate() : value;
    }
}
