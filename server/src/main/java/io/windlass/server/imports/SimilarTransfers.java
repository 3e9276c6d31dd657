package io.windlass.server.imports;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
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
    private final Map<Likeness, Deque<ImportedTransfer>> booked = new HashMap<>();
    private final Set<ImportedTransfer> taken = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The values that similar transfers share. Without {@code id}, it stands for those with any id. */
    private record Likeness(List<String> values, Optional<String> id) {}

    /** {@code account} is the one that a bank's file is about. */
    SimilarTransfers(String account) {
        this.account = account;
    }

    void add(ImportedTransfer old) {
        likenesses(old, List.of(Optional.empty(), Optional.of(id(old))))
                .forEach(one ->
                        booked.computeIfAbsent(one, any -> new ArrayDeque<>(1)).add(old));
    }

    /** Each booked transfer is returned for one row at most. */
    Optional<ImportedTransfer> take(ImportedTransfer row) {
        List<Optional<String>> ids =
                id(row).isEmpty() ? List.of(Optional.empty()) : List.of(Optional.of(id(row)), Optional.of(""));
        for (Likeness likeness :
                likenesses(row, ids).filter(booked::containsKey).toList()) {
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

    static String id(ImportedTransfer one) {
        return BookImport.stored(one.bankId().isEmpty() ? one.reference() : one.bankId());
    }

    private Stream<Likeness> likenesses(ImportedTransfer one, List<Optional<String>> ids) {
        String day = one.date() + " " + one.currency();
        String from = BankIds.name(one.from(), one);
        String to = BankIds.name(one.to(), one);
        String amount = one.amount().stripTrailingZeros().toPlainString();
        String text = BookImport.stored(one.description());
        return Stream.of(
                        List.of(day, from, to, amount, ""),
                        List.of(day, from, "", amount, from.equals(account) ? "" : text),
                        List.of(day, "", to, amount, to.equals(account) ? "" : text),
                        List.of(day, from, to, "", text))
                .flatMap(values -> ids.stream().map(id -> new Likeness(values, id)));
    }
}
