package io.windlass.server.imports;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the statements of one account by the bank's balances. Each row is a step from one balance to the next, so a
 * statement is a path from its opening to its closing balance. A row is known if an earlier one makes its step on its
 * day. Any other row is new, unless the balances contradict each other, as when a bank has reordered a day or inserted
 * a row. The account's own balance plays no part. Used for one import.
 */
final class BankHistory {
    /** The earlier row that each known row repeats. */
    final IdentityHashMap<ImportedTransfer, ImportedTransfer> known = new IdentityHashMap<>();

    /** The earlier rows that contradict a statement. Only their likeness can tell whether it has them. */
    final Set<ImportedTransfer> doubtful = Collections.newSetFromMap(new IdentityHashMap<>());

    final Set<String> warnings = new LinkedHashSet<>();

    private final BankOptions options;

    /** The rows of all statements by currency and day, without the repeated ones. */
    private final Map<String, TreeMap<Long, List<Step>>> steps = new HashMap<>();

    /** The steps of each statement of the file, with the earlier step in place of a known row. */
    private final Map<List<Step>, Set<Step>> statements = new LinkedHashMap<>();

    private final Set<Step> used = new HashSet<>();
    private int count;

    /** A row with the balances around it; {@code number} tells equal rows apart. */
    private record Step(int number, ImportedTransfer row, long day, BigDecimal before, BigDecimal after) {
        /** The step with time running backwards, so that one search serves both ends of a statement. */
        Step mirrored() {
            return new Step(number, row, -day, /* before= */ after, /* after= */ before);
        }

        /** Two rows that share one of these are two ways from a balance, or to it. */
        List<Object> ends() {
            return List.of(List.of(day, "from", before), List.of(day, "to", after));
        }

        /** The marks that outlast a change of the row's date or balance. A small id may only count the rows. */
        List<Object> marks() {
            return List.of(List.of(before, after), row.bankId().matches("0*[0-9]{0,3}") ? number : row.bankId());
        }
    }

    BankHistory(BankOptions options) {
        this.options = options;
    }

    /** Adds a transfer of an earlier import. It must have a balance. */
    void addBooked(ImportedTransfer old) {
        add(step(old));
    }

    /** Finds the known ones among the rows that have a balance. Statements that continue each other count as one. */
    void compare(List<ImportedTransfer> file) {
        List<Step> statement = new ArrayList<>();
        for (ImportedTransfer row : file) {
            if (row.balance().isPresent()) {
                Step next = step(row);
                if (!statement.isEmpty() && !continues(statement.get(statement.size() - 1), next)) {
                    place(statement);
                    statement = new ArrayList<>();
                }
                statement.add(next);
            }
        }
        if (!statement.isEmpty()) {
            place(statement);
        }
    }

    private static boolean continues(Step step, Step next) {
        return step.after.compareTo(next.before) == 0
                && step.day <= next.day
                && step.row.currency().equals(next.row.currency());
    }

    private void place(List<Step> statement) {
        Step first = statement.get(0);
        Step last = statement.get(statement.size() - 1);
        List<Step> rows = new ArrayList<>(statement);
        List<Step> earlier = near(first, last);
        if (options.booksDoubtful()) {
            earlier.removeIf(used::contains);
        }
        Set<Step> outside = adjoining(earlier, first, last);

        // The only row of a card's file does not show whether its balance counts the debt.
        Set<Step> own = pair(rows, earlier, old -> true, step -> BankIds.content(step.row) + step.after.abs());
        boolean sharesDay = earlier.stream().anyMatch(old -> old.day == first.day || old.day == last.day);
        if (sharesDay
                && sum(own.stream().filter(outside::contains).map(Step::row)).signum() != 0) {
            warn(first, "the balances also allow that they are new");
        }
        own.addAll(pair(
                rows,
                earlier,
                old -> !options.booksDoubtful() && !outside.contains(old),
                step -> List.of(step.day, step.before, step.after)));

        Set<Step> contradicting = contradicting(rows, earlier, first, last);
        contradicting.forEach(old -> doubtful.add(old.row));
        if (own.addAll(pair(
                rows, earlier, contradicting::contains, step -> BankIds.content(step.row) + step.row.separateId()))) {
            warn(first, "they had other balances before");
        }
        rows.forEach(this::add);
        own.addAll(rows);
        used.addAll(own);
        statements.put(statement, own);
    }

    private void warn(Step first, String doubt) {
        warnings.add("line " + first.row.line() + ": rows of this statement count as known, but " + doubt
                + "; compare the account with the bank");
    }

    /** Takes the pairs with equal keys out of both lists, and returns their earlier steps. */
    private Set<Step> pair(
            List<Step> rows, List<Step> earlier, Predicate<Step> isCandidate, Function<Step, Object> key) {
        Map<Object, Deque<Step>> candidates = earlier.stream()
                .filter(isCandidate)
                .collect(Collectors.groupingBy(key, Collectors.toCollection(() -> new ArrayDeque<>(1))));
        Set<Step> taken = new HashSet<>();
        for (Step step : rows) {
            Optional.ofNullable(candidates.get(key.apply(step)))
                    .map(Deque::poll)
                    .ifPresent(old -> {
                        known.put(step.row, old.row);
                        taken.add(old);
                    });
        }
        rows.removeIf(step -> known.containsKey(step.row));
        earlier.removeIf(taken::contains);
        return taken;
    }

    /** The earlier steps that belong neither before a statement nor after it; {@code rows} are its unknown ones. */
    private static Set<Step> contradicting(List<Step> rows, List<Step> earlier, Step first, Step last) {
        Set<Step> loose = new HashSet<>(earlier);
        loose.removeAll(adjoining(earlier, first, last));
        boolean isAmongThem = loose.stream().anyMatch(old -> old.day > first.day)
                && loose.stream().anyMatch(old -> old.day < last.day);
        Set<Step> found = sharing(loose, rows, Step::marks);
        loose.removeIf(old -> !isAmongThem || old.day < first.day || old.day > last.day);
        found.addAll(loose);
        Set<Long> forkedDays =
                sharing(earlier, rows, Step::ends).stream().map(Step::day).collect(Collectors.toSet());
        earlier.stream().filter(old -> forkedDays.contains(old.day)).forEach(found::add);
        return found;
    }

    private static Set<Step> sharing(Collection<Step> earlier, List<Step> rows, Function<Step, List<Object>> keys) {
        Set<Object> all = rows.stream().map(keys).flatMap(List::stream).collect(Collectors.toSet());
        return earlier.stream()
                .filter(old -> !Collections.disjoint(all, keys.apply(old)))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** The steps that lead to the opening balance of a statement, or on from its closing balance. */
    private static Set<Step> adjoining(List<Step> others, Step first, Step last) {
        Set<Step> found = leadingTo(first, others);
        found.addAll(mirrored(leadingTo(last.mirrored(), mirrored(others))));
        return found;
    }

    private static Set<Step> leadingTo(Step end, List<Step> others) {
        Map<BigDecimal, List<Step>> byAfter = others.stream().collect(Collectors.groupingBy(Step::after));
        Set<Step> found = new HashSet<>();
        for (Deque<Step> open = new ArrayDeque<>(List.of(end)); !open.isEmpty(); ) {
            Step next = open.remove();
            byAfter.getOrDefault(next.before, new ArrayList<>())
                    .removeIf(step -> step.day <= next.day && found.add(step) && open.add(step));
        }
        return found;
    }

    /** Warns of each statement that does not join its neighbours, unless the rows without balances fill the gap. */
    void findGaps(List<ImportedTransfer> unproven) {
        statements.forEach((statement, own) -> {
            Step first = statement.get(0);
            Step last = statement.get(statement.size() - 1);
            List<Step> others = near(first, last);
            others.removeIf(own::contains);
            if (isInterleaved(first, others) || isInterleaved(last.mirrored(), mirrored(others))) {
                return;
            }
            looseEnd(first, last, others)
                    .ifPresentOrElse(
                            end -> warnOfGap(end, first, unproven),
                            () -> looseEnd(last.mirrored(), first.mirrored(), mirrored(others))
                                    .ifPresent(start -> warnOfGap(last, start.mirrored(), unproven)));
        });
    }

    /** A statement that is dated by value may end some days after the next one begins. */
    private static boolean isInterleaved(Step first, List<Step> others) {
        return others.stream().noneMatch(step -> step.before.compareTo(first.before) == 0)
                && others.stream()
                        .anyMatch(step -> step.after.compareTo(first.before) == 0
                                && step.day > first.day
                                && step.day <= first.day + MovedRows.NEAR_DAYS);
    }

    private void warnOfGap(Step end, Step start, List<ImportedTransfer> unproven) {
        BigDecimal between = sum(unproven.stream()
                .filter(old -> old.currency().equals(end.row.currency())
                        && !old.date().isBefore(end.row.date())
                        && !old.date().isAfter(start.row.date())));
        if (end.after.add(between).compareTo(start.before) != 0) {
            warnings.add("a statement is missing: the bank's balance is %s %s on %s, and %s before the rows of %s"
                    .formatted(end.after, end.row.currency(), end.row.date(), start.before, start.row.date()));
        }
    }

    /** The step at which the history before a statement ends, unless the statement continues it. */
    private static Optional<Step> looseEnd(Step first, Step last, List<Step> others) {
        Set<Step> later = adjoining(others, first, last);
        later.removeAll(leadingTo(first, others));
        List<Step> before = others.stream()
                .filter(step -> step.day <= first.day && !later.contains(step))
                .sorted(Comparator.comparingLong(Step::day).reversed())
                .toList();
        // Days that return to their first balance do not show where they end, so the day before them must.
        Map<BigDecimal, Integer> arrivals = new HashMap<>();
        for (int i = 0; i < before.size(); i++) {
            if (!arrivals.isEmpty() && before.get(i).day < before.get(i - 1).day) {
                break;
            }
            arrivals.merge(before.get(i).after, 1, BankHistory::plus);
            arrivals.merge(before.get(i).before, -1, BankHistory::plus);
        }
        List<Step> ends = before.stream()
                .filter(step -> arrivals.isEmpty() || arrivals.getOrDefault(step.after, 0) > 0)
                .toList();
        return ends.stream().anyMatch(step -> step.after.compareTo(first.before) == 0)
                ? Optional.empty()
                : ends.stream().findFirst();
    }

    /** Null, which removes an entry from a map, in place of zero. */
    private static Integer plus(int one, int other) {
        return one + other == 0 ? null : one + other;
    }

    /** The steps around a statement. Its neighbours count however far away they are. */
    private List<Step> near(Step first, Step last) {
        NavigableMap<Long, List<Step>> days = days(first);
        long from = Optional.ofNullable(days.lowerKey(first.day)).orElse(first.day);
        long to = Optional.ofNullable(days.higherKey(last.day)).orElse(last.day);
        return days.subMap(from - BankIds.DAYS_MAX, to + BankIds.DAYS_MAX).values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private void add(Step step) {
        days(step).computeIfAbsent(step.day, any -> new ArrayList<>()).add(step);
    }

    private NavigableMap<Long, List<Step>> days(Step step) {
        return steps.computeIfAbsent(step.row.currency(), any -> new TreeMap<>());
    }

    private Step step(ImportedTransfer row) {
        BigDecimal after = row.balance().orElseThrow();
        BigDecimal before = after.subtract(row.change(options.account));
        return new Step(count++, row, row.date().toEpochDay(), ImportedTransfer.usual(before), after);
    }

    private BigDecimal sum(Stream<ImportedTransfer> rows) {
        return rows.map(row -> row.change(options.account)).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static List<Step> mirrored(Collection<Step> steps) {
        return steps.stream().map(Step::mirrored).toList();
    }
}
