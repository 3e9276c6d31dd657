package io.windlass.server.chaos.year;

import io.windlass.server.chaos.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** The faults of a run or of one audit. It keeps the first one of each kind and subject. */
final class Findings {
    private static final int EXAMPLES = 4;

    private final Map<String, Finding> first = new LinkedHashMap<>();
    private final Consumer<Finding> onNew;

    Findings(Consumer<Finding> onNew) {
        this.onNew = onNew;
    }

    /** Each of {@code items} with the number of its occurrences. */
    static Map<String, Long> counts(Stream<String> items) {
        return items.collect(Collectors.groupingBy(item -> item, Collectors.counting()));
    }

    /** Less than is owed counts as lost, and more as doubled. A missing key stands for zero. */
    void compare(String subject, Map<String, Long> owed, Map<String, Long> found) {
        Set<String> keys = new TreeSet<>(owed.keySet());
        keys.addAll(found.keySet());
        Map<Finding.Kind, List<String>> differences = new TreeMap<>();
        for (String key : keys) {
            long expected = owed.getOrDefault(key, 0L);
            long actual = found.getOrDefault(key, 0L);
            if (actual != expected) {
                differences
                        .computeIfAbsent(
                                actual < expected ? Finding.Kind.LOST : Finding.Kind.DOUBLED, kind -> new ArrayList<>())
                        .add(key + " has " + actual + " in place of " + expected);
            }
        }
        differences.forEach((kind, all) -> add(new Finding(
                kind, subject, all.size() + " differ: " + all.subList(0, Math.min(EXAMPLES, all.size())))));
    }

    void check(String subject, boolean holds, String otherwise) {
        if (!holds) {
            add(new Finding(Finding.Kind.WRONG, subject, otherwise));
        }
    }

    /** Runs a step, whose failure becomes a finding. Returns whether it has succeeded. */
    boolean attempt(String subject, Executable step) {
        try {
            step.execute();
            return true;
        } catch (Throwable failure) {
            add(new Finding(Finding.Kind.WRONG, subject, failure.toString()));
            return false;
        }
    }

    synchronized void add(Finding finding) {
        if (first.putIfAbsent(finding.kind() + finding.subject(), finding) == null) {
            onNew.accept(finding);
        }
    }

    synchronized boolean knows(Finding finding) {
        return first.containsKey(finding.kind() + finding.subject());
    }

    synchronized List<Finding> all() {
        return List.copyOf(first.values());
    }

    long count(Finding.Kind kind) {
        return all().stream().filter(finding -> finding.kind() == kind).count();
    }
}
