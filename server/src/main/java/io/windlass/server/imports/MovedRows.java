package io.windlass.server.imports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the new rows that may be booked under another date. A repeated purchase is none: its predecessor is in the
 * file too, or it follows all booked days and its predecessor lies before the file. Used for one import.
 */
final class MovedRows {
    /** The distance up to which weaker signs count: a weekend with two holidays. */
    static final int NEAR_DAYS = 5;

    private final SimilarTransfers similar;
    private final LocalDate first;
    private final LocalDate last;

    /** The days of the file that an earlier import has covered. */
    private final TreeSet<LocalDate> bookedDays = new TreeSet<>();

    private final Set<List<String>> knownRows = new HashSet<>();
    private final List<ImportedTransfer> lacking;

    /**
     * Compares a file, whose oldest row comes first, with the account of its bank.
     *
     * @param known the rows that are booked
     * @param lacking the booked transfers that the file lacks
     */
    MovedRows(
            String account,
            List<ImportedTransfer> file,
            Collection<ImportedTransfer> known,
            List<ImportedTransfer> lacking) {
        this.similar = new SimilarTransfers(account);
        this.first = file.get(0).date();
        this.last = file.get(file.size() - 1).date();
        this.lacking = lacking;
        Stream.concat(known.stream(), lacking.stream().filter(this::isInside))
                .forEach(one -> bookedDays.add(one.date()));
        known.forEach(one -> knownRows.add(similar.moved(one, one.date(), false)));
        lacking.forEach(similar::add);
    }

    /** Pairs rows with booked transfers: those in the same words first, and of these the nearest. */
    List<Resemblance> among(List<ImportedTransfer> rows) {
        List<Resemblance> found = new ArrayList<>();
        List<ImportedTransfer> left = lacking.isEmpty() ? List.of() : rows;
        for (int days = 1; days <= BankIds.DAYS_MAX; days++) {
            left = pair(left, days, false, found);
        }
        for (int days = 1; days <= NEAR_DAYS; days++) {
            left = pair(left, days, true, found);
        }
        return found;
    }

    /** Whether most transfers within the file's days have moved, as in an export by another column of dates. */
    boolean areMost(List<Resemblance> found) {
        return 2 * found.stream().map(Resemblance::old).filter(this::isInside).count()
                > lacking.stream().filter(this::isInside).count();
    }

    /** Returns the rows that are left. */
    private List<ImportedTransfer> pair(
            List<ImportedTransfer> rows, int days, boolean isReworded, List<Resemblance> found) {
        List<ImportedTransfer> left = new ArrayList<>();
        for (ImportedTransfer row : rows) {
            take(row, -days, isReworded)
                    .or(() -> take(row, days, isReworded))
                    .ifPresentOrElse(old -> found.add(new Resemblance(row, old)), () -> left.add(row));
        }
        return left;
    }

    /** A row may come from beyond the file's ends only if an earlier import has covered its day without it. */
    private Optional<ImportedTransfer> take(ImportedTransfer row, int days, boolean isReworded) {
        LocalDate date = row.date().plusDays(days);
        boolean isInFile = !date.isBefore(first) && !date.isAfter(last);
        boolean wasCovered = (days < 0 ? bookedDays.higher(row.date()) : bookedDays.lower(row.date())) != null;
        return isInFile || (wasCovered && !isReworded && Math.abs(days) <= NEAR_DAYS && !isRegular(row, days))
                ? similar.takeOn(date, row, isReworded)
                : Optional.empty();
    }

    /** Whether an equal known row lies between a row and the date that is {@code days} away. */
    private boolean isRegular(ImportedTransfer row, int days) {
        return IntStream.range(Math.min(days, 0) + 1, Math.max(days, 0))
                .mapToObj(day -> similar.moved(row, row.date().plusDays(day), false))
                .anyMatch(knownRows::contains);
    }

    /** An export may have only a part of its first and last day. */
    private boolean isInside(ImportedTransfer old) {
        return old.date().isAfter(first) && old.date().isBefore(last);
    }
}
