package io.windlass.server.imports;

import io.windlass.base.csv.Row;
import io.windlass.server.imports.BankHeading.Column;
import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rows of a table that read like balances. Any of them that could be a payment needs evidence. */
final class StatedBalances {
    private final BankRows rows;
    private final BankHeading heading;
    private final BankOptions options;
    private final List<Stated> all = new ArrayList<>();

    private record Stated(Row row, String text, Optional<LocalDate> date, BigDecimal value) {
        /** The entries that this balance includes. */
        List<BankEntry> covered(List<BankEntry> entries) {
            boolean isOpening = BankWords.isOpening(text);
            LocalDate end = isOpening
                    ? date.orElse(LocalDate.MIN)
                    : date.map(day -> day.plusDays(1)).orElse(LocalDate.MAX);
            return entries.stream().filter(entry -> entry.date().isBefore(end)).toList();
        }
    }

    StatedBalances(BankRows rows, BankHeading heading, BankOptions options, char decimal, DateOrder order)
            throws UnclearFileException {
        this.rows = rows;
        this.heading = heading;
        this.options = options;
        for (Row row : rows.balances()) {
            Optional<String> cell = Stream.of(
                            heading.cell(row, Column.BALANCE),
                            rows.payment(row).orElse(heading.cell(row, Column.AMOUNT)))
                    .filter(text -> text.chars().anyMatch(Character::isDigit))
                    .findFirst();
            if (cell.isPresent()) {
                BigDecimal value = WrittenAmount.of(row.number(), cell.get()).value(decimal);
                boolean isDebit = heading.cell(row, Column.BALANCE).isEmpty()
                        && (cell.get().equals(heading.cell(row, Column.DEBIT))
                                || BankWords.isOut(heading.cell(row, Column.SIDE)));
                value = isDebit ? value.abs().negate() : value;
                all.add(new Stated(
                        row,
                        rows.texts(row).filter(BankWords::isBalance).findFirst().orElseThrow(),
                        order.parse(heading.cell(row, Column.DATE)),
                        options.flips() ? value.negate() : value));
            }
        }
    }

    /** Whether there is one opening and one closing balance. */
    boolean encloseEntries() {
        return only(BankWords::isOpening).isPresent()
                && only(BankWords::isClosing).isPresent();
    }

    /** The opening balance, if a closing one confirms it. */
    Optional<BigDecimal> opening() {
        return only(BankWords::isOpening).filter(any -> encloseEntries());
    }

    /** Refuses balances that may be payments, and entries that do not lead to the closing balance. */
    void check(List<BankEntry> entries) throws UnclearFileException {
        Map<BigDecimal, Set<BigDecimal>> byOpening = byOpening(entries);
        for (Stated one : all) {
            if (rows.payment(one.row).isPresent()
                    && !options.skips(one.text)
                    && byOpening.get(opening(one, entries)).size() == 1
                    && !isEvident(one, entries)) {
                throw new UnclearFileException(
                        one.row.number(),
                        "no sum shows whether this is a payment or a balance; use --book \"%s\" or --skip \"%s\""
                                .formatted(one.text, one.text));
            }
        }
        Optional<BigDecimal> opening = only(BankWords::isOpening);
        if (encloseEntries()) {
            RunningBalance.check(
                    opening.orElseThrow(), entries, only(BankWords::isClosing).orElseThrow());
        } else if (opening.isPresent()) {
            RunningBalance.refuseClosingRow(opening.get(), entries, options);
        }
    }

    /** Whether the entries lead from one balance to another, whether stated or running. */
    boolean showDirection(List<BankEntry> entries) {
        Map<BigDecimal, Set<BigDecimal>> byOpening = byOpening(entries);
        BigDecimal sum = BigDecimal.ZERO;
        for (BankEntry entry : entries) {
            sum = sum.add(entry.change());
            if (entry.balance().isPresent()) {
                BigDecimal after = entry.balance().get();
                byOpening
                        .computeIfAbsent(after.subtract(sum), any -> new TreeSet<>())
                        .add(after);
            }
        }
        return byOpening.values().stream().anyMatch(values -> values.size() > 1);
    }

    /** Balances of different values confirm each other if they imply the same opening balance. */
    private Map<BigDecimal, Set<BigDecimal>> byOpening(List<BankEntry> entries) {
        Map<BigDecimal, Set<BigDecimal>> byOpening = new TreeMap<>();
        all.forEach(one -> byOpening
                .computeIfAbsent(opening(one, entries), any -> new TreeSet<>())
                .add(one.value));
        return byOpening;
    }

    private static BigDecimal opening(Stated one, List<BankEntry> entries) {
        return one.covered(entries).stream().map(BankEntry::change).reduce(one.value, BigDecimal::subtract);
    }

    /**
     * Whether a row names no other party, and opens or closes the table, sums up several entries or repeats a balance.
     */
    private boolean isEvident(Stated one, List<BankEntry> entries) {
        String party = heading.cell(one.row, Column.PARTY);
        List<BankEntry> covered = one.covered(entries);
        if (!party.isEmpty() && !party.equals(one.text)) {
            return false;
        }
        if (covered.isEmpty()) {
            return BankWords.isOpening(one.text)
                    || !heading.cell(one.row, Column.BALANCE).isEmpty();
        }
        if (BankWords.isClosing(one.text) && covered.size() == entries.size() && standsOut(one.row)) {
            return true;
        }
        BigDecimal start = only(BankWords::isOpening)
                .filter(any -> !BankWords.isOpening(one.text))
                .orElse(BigDecimal.ZERO);
        return (covered.size() > 1 && opening(one, entries).compareTo(start) == 0)
                || covered.get(covered.size() - 1)
                        .balance()
                        .filter(balance -> balance.abs().compareTo(one.value.abs()) == 0)
                        .isPresent();
    }

    /** Whether a row lacks the party or the id that every payment has. */
    private boolean standsOut(Row row) {
        return Stream.of(Column.PARTY, Column.ID)
                .filter(column -> heading.cell(row, column).isEmpty())
                .anyMatch(column -> rows.bookings().stream()
                        .noneMatch(other -> heading.cell(other, column).isEmpty()));
    }

    private Optional<BigDecimal> only(Predicate<String> isKind) {
        List<Stated> found = all.stream().filter(one -> isKind.test(one.text)).toList();
        return found.size() == 1 ? Optional.of(found.get(0).value) : Optional.empty();
    }
}
