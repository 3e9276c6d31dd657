package io.windlass.server.imports;

import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the booked transfer of which a row may be an edited copy. Both have the same date, and no different ids.
 * They differ in at most one of payer, receiver, amount and description, or change the bank's account alike.
 */
final class SimilarTransfers {
    private final String account;
    private final Set<LocalDate> dates = new HashSet<>();
    private final Map<Likeness, Deque<ImportedTransfer>> booked = new HashMap<>();
    private final Set<ImportedTransfer> taken = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The values that similar transfers share. Without {@code id}, it stands for those with any id. */
    private record Likeness(List<String> values, Optional<String> id) {}

    /** {@code account} is the one that a bank's file is about. */
    SimilarTransfers(String account) {
        this.account = account;
    }

    void add(ImportedTransfer old) {
        dates.add(old.date());
        likenesses(
                        Stream.concat(
                                edits(old), Stream.of(moved(old, old.date(), false), moved(old, old.date(), true))),
                        List.of(Optional.empty(), Optional.of(id(old))))
                .forEach(one ->
                        booked.computeIfAbsent(one, any -> new ArrayDeque<>(1)).add(old));
    }

    /** Each booked transfer is returned for one row at most. */
    Optional<ImportedTransfer> take(ImportedTransfer row) {
        return take(row, edits(row));
    }

    /** Takes a transfer of another date with the row's amount. Only the row of a bank can be reworded too. */
    Optional<ImportedTransfer> takeOn(LocalDate date, ImportedTransfer row, boolean isReworded) {
        return dates.contains(date) ? take(row, Stream.of(moved(row, date, isReworded))) : Optional.empty();
    }

    private Optional<ImportedTransfer> take(ImportedTransfer row, Stream<List<String>> values) {
        List<Optional<String>> ids =
                id(row).isEmpty() ? List.of(Optional.empty()) : List.of(Optional.of(id(row)), Optional.of(""));
        for (Likeness likeness :
                likenesses(values, ids).filter(booked::containsKey).toList()) {
            Deque<ImportedTransfer> similar = booked.get(likeness);
            while (!similar.isEmpty()) {
                ImportedTransfer old = similar.remove();
                if (taken.add(old)) {
                    return Optional.of(old);
                }
            }
        }
        return Optional.empty();
    }

    boolean isTaken(ImportedTransfer old) {
        return taken.contains(old);
    }

    static String id(ImportedTransfer one) {
        return BookImport.stored(one.bankId().isEmpty() ? one.reference() : one.bankId());
    }

    private static Stream<Likeness> likenesses(Stream<List<String>> all, List<Optional<String>> ids) {
        return all.flatMap(one -> ids.stream().map(id -> new Likeness(one, id)));
    }

    /** The values that a transfer has in common with equal ones of {@code date}. */
    List<String> moved(ImportedTransfer one, LocalDate date, boolean isReworded) {
        List<String> accounts = BankIds.accounts(one);
        String words = isReworded && accounts.contains(account)
                ? "side " + accounts.indexOf(account)
                : accounts + BookImport.stored(one.description());
        return List.of(
                date.toString(),
                one.currency(),
                one.amount().stripTrailingZeros().toPlainString(),
                words);
    }

    private Stream<List<String>> edits(ImportedTransfer one) {
        String day = one.date() + " " + one.currency();
        String from = BankIds.name(one.from(), one);
        String to = BankIds.name(one.to(), one);
        String amount = one.amount().stripTrailingZeros().toPlainString();
        String text = BookImport.stored(one.description());
        return Stream.of(
                List.of(day, from, to, amount, ""),
                List.of(day, from, "", amount, from.equals(account) ? "" : text),
                List.of(day, "", to, amount, to.equals(account) ? "" : text),
                List.of(day, from, to, "", text));
    }
}
