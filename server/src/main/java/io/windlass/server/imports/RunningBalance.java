package io.windlass.server.imports;

import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the entries of a bank's file against the balances that it states. */
final class RunningBalance {
    private RunningBalance() {}

    /** Checks that the entries lead from one balance to the other. */
    static void check(BigDecimal opening, List<BankEntry> entries, BigDecimal closing) throws UnclearFileException {
        BigDecimal sum = entries.stream().map(BankEntry::change).reduce(opening, BigDecimal::add);
        if (sum.compareTo(closing) != 0) {
            throw new UnclearFileException("the entries lead from the opening balance "
                    + opening
                    + " to "
                    + sum
                    + ", but the closing balance is "
                    + closing);
        }
    }

    /** Refuses a last entry that reads like a balance and has the value of the closing one. */
    static void refuseClosingRow(BigDecimal opening, List<BankEntry> entries, BankOptions options)
            throws UnclearFileException {
        if (entries.isEmpty()) {
            return;
        }
        BankEntry last = entries.get(entries.size() - 1);
        BigDecimal before = entries.stream()
                .limit(entries.size() - 1L)
                .map(BankEntry::change)
                .reduce(opening, BigDecimal::add);
        if (before.compareTo(last.change()) == 0
                && BankRows.mentionsTotal(last.description())
                && !options.books(last.description())) {
            throw new UnclearFileException(
                    last.line(), "the amount is the closing balance; remove the line, or use --book with its text");
        }
    }

    /**
     * The first entry whose balance does not follow from those before it; empty if all fit.
     *
     * @param entries oldest first
     * @param sign -1 if the balances count a debt as positive, else 1
     */
    static Optional<BankEntry> misfit(List<BankEntry> entries, int sign) {
        Map<String, BigDecimal> balances = new HashMap<>();
        for (BankEntry entry : entries) {
            BigDecimal expected =
                    balances.computeIfPresent(entry.currency(), (any, before) -> before.add(entry.change()));
            Optional<BigDecimal> stated = entry.balance().map(balance -> sign < 0 ? balance.negate() : balance);
            if (stated.isPresent() && expected != null && expected.compareTo(stated.get()) != 0) {
                return Optional.of(entry);
            }
            stated.ifPresent(balance -> balances.put(entry.currency(), balance));
        }
        return Optional.empty();
    }

    /** The balance before the entries of one currency, which fit their balances; empty if they state none. */
    static Optional<BigDecimal> opening(List<BankEntry> entries) {
        int sign = misfit(entries, 1).isEmpty() || fitsInAnyOrder(entries, 1) ? 1 : -1;
        boolean isInOrder = misfit(entries, sign).isEmpty();
        Map<BigDecimal, Integer> departures = new HashMap<>();
        BigDecimal sum = BigDecimal.ZERO;
        for (BankEntry entry : entries) {
            sum = sum.add(entry.change());
            if (entry.balance().isPresent()) {
                BigDecimal after = entry.balance().get().multiply(BigDecimal.valueOf(sign));
                if (isInOrder) {
                    return Optional.of(after.subtract(sum));
                }
                departures.merge(after.subtract(entry.change()).stripTrailingZeros(), 1, Integer::sum);
                departures.merge(after.stripTrailingZeros(), -1, Integer::sum);
            }
        }
        return departures.keySet().stream()
                .filter(balance -> departures.get(balance) > 0)
                .findFirst();
    }

    /**
     * Whether the balances fit if the rows of each day may be in any order, as some banks sort
     * them. Each row must then begin at the balance of another one, except the first of all.
     */
    static boolean fitsInAnyOrder(List<BankEntry> entries, int sign) {
        Map<String, Integer> open = new HashMap<>();
        for (BankEntry entry : entries) {
            if (entry.balance().isEmpty()) {
                return false;
            }
            BigDecimal after =
                    sign < 0 ? entry.balance().get().negate() : entry.balance().get();
            open.merge(entry.currency() + after.stripTrailingZeros(), 1, Integer::sum);
            open.merge(entry.currency() + after.subtract(entry.change()).stripTrailingZeros(), -1, Integer::sum);
        }
        long currencies = entries.stream().map(BankEntry::currency).distinct().count();
        return entries.size() > 2 * currencies
                && open.values().stream().mapToInt(Math::abs).sum() <= 2 * currencies;
    }
}
