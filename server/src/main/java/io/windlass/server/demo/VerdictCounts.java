package io.windlass.server.demo;

import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts verdicts. Thread-safe. */
final class VerdictCounts {
    private final Map<Verdict.Kind, Long> kinds = new EnumMap<>(Verdict.Kind.class);
    private final SortedMap<String, Long> refusals = new TreeMap<>();

    /** Counts a verdict. */
    synchronized void add(Verdict verdict) {
        kinds.merge(verdict.kind(), 1L, Long::sum);
        boolean isRefusal = verdict.kind() == Verdict.Kind.REFUSED || verdict.kind() == Verdict.Kind.MALFORMED;
        if (isRefusal) {
            refusals.merge(verdict.code(), 1L, Long::sum);
        }
    }

    /** The number of requests with this kind of verdict. */
    synchronized long count(Verdict.Kind kind) {
        return kinds.getOrDefault(kind, 0L);
    }

    /** The number of requests. */
    synchronized long all() {
        return kinds.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The refused and malformed ones, by code. */
    synchronized SortedMap<String, Long> refusals() {
        return new TreeMap<>(refusals);
    }
}
