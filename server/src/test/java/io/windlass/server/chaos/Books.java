package io.windlass.server.chaos;

import io.windlass.server.chaos.Finding.Kind;
import io.windlass.server.it.harness.Got;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Records every answer that clients got from one partition. Thread-safe.
 *
 * <p>If every position up to the newest one appears in an answer, no event was lost or duplicated.
 */
final class Books {

    /** The first event of a partition is the list of currencies. */
    private static final int GENESIS_EVENTS = 1;

    /** A longer log gets three events that begin its checkpoints and its index of value dates. */
    private static final int CHECKPOINTS_AFTER = 2_000;

    private final Map<String, Entry> byId = new HashMap<>();
    private final Map<Long, Entry> byPosition = new HashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, Long> balances = new LinkedHashMap<>();
    private final Map<String, Finding> findings = new LinkedHashMap<>();

    /** Notes that the account exists. */
    synchronized void opened(String account) {
        balances.put(account, 0L);
    }

    /** Records a final answer; a repeated answer to the same order must equal the first exactly. */
    synchronized void take(Order order, Got answer) {
        Entry entry = new Entry(order, answer);
        if (!entry.isFinal()) {
            find(Kind.WRONG, order.id(), "was answered " + answer.status() + " " + answer.body());
            return;
        }
        Entry first = byId.putIfAbsent(order.id(), entry);
        if (first != null) {
            again(first, entry);
            return;
        }
        Entry before = byPosition.put(entry.position(), entry);
        if (before != null) {
            find(Kind.LOST, before.order().id(), order.id() + " has its position now");
        }
        entries.add(entry);
        if (entry.isDone()) {
            balances.merge(order.from(), -order.cents(), Long::sum);
            balances.merge(order.to(), order.cents(), Long::sum);
        }
    }

    /** The number of orders that have their answer. */
    synchronized int size() {
        return entries.size();
    }

    /** All answered orders with their answers, in order of arrival. */
    synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** All orders that have an answer. */
    synchronized List<Order> orders() {
        return entries.stream().map(Entry::order).toList();
    }

    /** All accounts. */
    synchronized List<String> accounts() {
        return List.copyOf(balances.keySet());
    }

    /** Compares all recorded answers with the state that a server shows. */
    synchronized void compare(Seen seen) {
        compareSums(seen);
        compareFates(seen);
    }

    /** Like {@link #compare}, on a partition that has events of other systems too. */
    synchronized void compareAmongOthers(Seen seen) {
        compareBalances(seen);
        compareFates(seen);
    }

    private void compareFates(Seen seen) {
        Map<String, List<Seen.Fate>> fates = seen.fates().stream().collect(Collectors.groupingBy(Seen.Fate::id));
        entries.forEach(entry -> compare(entry, fates.getOrDefault(entry.order().id(), List.of())));
    }

    /** Compares the number of events and the balances. */
    synchronized void compareSums(Seen seen) {
        long extra = seen.events() - entries.size() - balances.size() - GENESIS_EVENTS;
        if (extra > (seen.events() > CHECKPOINTS_AFTER ? 3 : 0)) {
            find(Kind.DOUBLED, "events", extra + " are there that nobody was told of");
        } else if (extra < 0) {
            find(Kind.LOST, "events", -extra + " that somebody was told of are gone");
        }
        compareBalances(seen);
    }

    private void compareBalances(Seen seen) {
        if (!seen.isBalanced()) {
            find(Kind.WRONG, "trial balance", "is not balanced");
        }
        balances.forEach((account, cents) -> {
            Long shown = seen.cents().get(account);
            if (!cents.equals(shown)) {
                find(Kind.WRONG, account, "has " + shown + ", should have " + cents);
            }
        });
    }

    /** Records a fault that another check has found. */
    synchronized void find(Kind kind, String subject, String what) {
        findings.putIfAbsent(kind + " " + subject, new Finding(kind, subject, what));
    }

    /** The faults that were found, the first one about each subject. */
    synchronized List<Finding> findings() {
        return List.copyOf(findings.values());
    }

    synchronized long count(Kind kind) {
        return findings.values().stream()
                .filter(finding -> finding.kind() == kind)
                .count();
    }

    private void again(Entry first, Entry again) {
        String id = first.order().id();
        if (first.position() != again.position()) {
            find(Kind.DOUBLED, id, "is at " + first.position() + " and " + again.position());
        } else if (!first.answer().body().equals(again.answer().body())
                || first.answer().status() != again.answer().status()) {
            find(
                    Kind.WRONG,
                    id,
                    first.answer().body() + " became " + again.answer().body());
        }
    }

    private void compare(Entry entry, List<Seen.Fate> fates) {
        String id = entry.order().id();
        if (fates.isEmpty()) {
            find(Kind.LOST, id, "is not there");
        }
        for (Seen.Fate fate : fates) {
            if (entry.isRefused() && fate.isDone()) {
                find(Kind.WRONG, id, "was refused and has been executed");
            } else if (entry.isDone() && !fate.isDone()) {
                find(Kind.LOST, id, "was acknowledged and has not been executed");
            } else if (entry.position() != fate.position()) {
                find(Kind.LOST, id, "was at " + entry.position() + ", is at " + fate.position());
            }
        }
    }
}
