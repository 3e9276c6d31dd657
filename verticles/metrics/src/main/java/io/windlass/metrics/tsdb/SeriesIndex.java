package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.memory.Holder;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The series that a store has in memory, found by their labels. Any thread: a series that is known
 * is found without a lock.
 */
final class SeriesIndex {
    /** The memory of a series beside its labels: its objects, its entry in the map, and a short head. */
    private static final int SERIES_BYTES = SeriesMemory.objects(216) + SeriesHead.PREPAID_BYTES;

    /** The memory of a distinct label name, or of a histogram part's entry in its whole. */
    private static final int MAP_BYTES = SeriesMemory.objects(216);

    /** The memory of a label beside its text: three references. */
    private static final int LABEL_BYTES = SeriesMemory.objects(16);

    /** The memory of a distinct label value beside its text: a string, a map entry and a list. */
    private static final int VALUE_BYTES = SeriesMemory.objects(144);

    private static final Comparator<StoredSeries> BY_ID = Comparator.comparingInt(series -> series.id);

    private final Map<SeriesKey, StoredSeries> byKey = new ConcurrentHashMap<>();

    /** The series of each value of each label, the oldest first. Its holder pays for the value. */
    private final NavigableMap<String, Map<String, List<StoredSeries>>> byLabel = new TreeMap<>();

    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final SeriesMemory memory;

    /** An empty index whose bytes count in {@code memory}. */
    SeriesIndex(SeriesMemory memory) {
        this.memory = memory;
    }

    /** The number of series that have a value. */
    record Count(String value, int series) {}

    int size() {
        return byKey.size();
    }

    Optional<StoredSeries> find(SeriesKey key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Adds a series that the index lacks, also beyond the limit of its memory. */
    StoredSeries add(int id, SeriesKey key, Labels labels, Holder holder) {
        lock.writeLock().lock();
        try {
            Labels shared = shared(labels);
            StoredSeries series = new StoredSeries(id, key, shared);
            series.holder = holder;
            long bytes = bytesOf(key, labels);
            for (int i = 0; i < shared.size(); i++) {
                Map<String, List<StoredSeries>> values =
                        byLabel.computeIfAbsent(shared.name(i), name -> new HashMap<>());
                if (values.isEmpty()) {
                    memory.charge(bytesOfName(shared.name(i)));
                }
                List<StoredSeries> postings = values.computeIfAbsent(shared.value(i), value -> new ArrayList<>(1));
                bytes += postings.isEmpty() ? bytesOfValue(shared.value(i)) : 0;
                postings.add(series);
            }
            memory.charge(holder, bytes);
            byKey.put(key, series);
            return series;
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Interns the names and values of {@code labels}, which repeat across series. */
    private Labels shared(Labels labels) {
        String[] pairs = new String[2 * labels.size()];
        for (int i = 0; i < labels.size(); i++) {
            String name = labels.name(i);
            var known = byLabel.ceilingEntry(name);
            boolean isKnown = known != null && known.getKey().equals(name);
            List<StoredSeries> others = isKnown ? known.getValue().get(labels.value(i)) : null;
            pairs[2 * i] = isKnown ? known.getKey() : name;
            pairs[2 * i + 1] =
                    others == null ? labels.value(i) : others.get(0).labels.get(name);
        }
        return Labels.of(pairs);
    }

    /** The memory of a series whose label values the index has already. */
    static long bytesOf(SeriesKey key, Labels labels) {
        return SERIES_BYTES
                + key.length()
                + (long) LABEL_BYTES * labels.size()
                + (HistogramParts.isPart(labels) ? MAP_BYTES : 0);
    }

    private static long bytesOfName(String name) {
        return MAP_BYTES + SeriesMemory.text(name);
    }

    private static long bytesOfValue(String value) {
        return VALUE_BYTES + SeriesMemory.text(value);
    }

    /** Removes series in one pass over the index, and marks them as gone. */
    void remove(Collection<StoredSeries> gone) {
        if (gone.isEmpty()) {
            return;
        }
        lock.writeLock().lock();
        try {
            for (StoredSeries series : gone) {
                series.isGone = true;
                byKey.remove(series.key, series);
                memory.charge(series.holder, -bytesOf(series.key, series.labels));
            }
            byLabel.forEach(this::removeGone);
            byLabel.values().removeIf(Map::isEmpty);
            // A hash table never shrinks.
            byLabel.replaceAll((name, values) -> new HashMap<>(values));
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void removeGone(String name, Map<String, List<StoredSeries>> values) {
        values.replaceAll((value, postings) -> {
            Holder payer = postings.get(0).holder;
            if (!postings.removeIf(series -> series.isGone)) {
                return postings;
            }
            memory.charge(payer, -bytesOfValue(value));
            if (!postings.isEmpty()) {
                memory.charge(postings.get(0).holder, bytesOfValue(value));
            }
            return new ArrayList<>(postings);
        });
        values.values().removeIf(List::isEmpty);
        if (values.isEmpty()) {
            memory.charge(-bytesOfName(name));
        }
    }

    /** All series, in no order. */
    Collection<StoredSeries> unordered() {
        return byKey.values();
    }

    List<StoredSeries> all() {
        List<StoredSeries> all = new ArrayList<>(byKey.values());
        all.sort(BY_ID);
        return all;
    }

    /**
     * The series that pass all matchers, by their ids. Regular expressions are tried outside of the
     * lock, so that a slow one holds up nobody who makes a series.
     *
     * @param onValue runs before a matcher other than {@code =} tries a value
     */
    List<StoredSeries> select(List<Matcher> matchers, Runnable onValue) {
        Optional<Matcher> narrowest = reading(() ->
                matchers.stream().filter(matcher -> !matcher.matches("")).min(Comparator.comparingInt(this::guess)));
        List<Predicate<Labels>> rest = new ArrayList<>();
        matchers.stream()
                .filter(matcher -> !narrowest.equals(Optional.of(matcher)))
                .forEach(matcher -> rest.add(remembering(matcher, onValue)));
        List<StoredSeries> found = new ArrayList<>();
        for (StoredSeries series : narrowest.map(one -> with(one, onValue)).orElseGet(this::all)) {
            if (rest.stream().allMatch(matcher -> matcher.test(series.labels))) {
                found.add(series);
            }
        }
        found.sort(BY_ID);
        return found;
    }

    private <T> T reading(Supplier<T> work) {
        lock.readLock().lock();
        try {
            return work.get();
        } finally {
            lock.readLock().unlock();
        }
    }

    /** A cheap upper bound of the series that {@code matcher} selects. */
    private int guess(Matcher matcher) {
        Map<String, List<StoredSeries>> values = byLabel.getOrDefault(matcher.name(), Map.of());
        return matcher.isExact()
                ? values.getOrDefault(matcher.value(), List.of()).size()
                : byKey.size();
    }

    /** The series whose label has a value that passes. */
    private List<StoredSeries> with(Matcher matcher, Runnable onValue) {
        String name = matcher.name();
        if (matcher.isExact()) {
            return with(name, List.of(matcher.value()));
        }
        List<String> values =
                reading(() -> List.copyOf(byLabel.getOrDefault(name, Map.of()).keySet()));
        return with(
                name,
                values.stream()
                        .filter(value -> matches(matcher, value, onValue))
                        .toList());
    }

    private static boolean matches(Matcher matcher, String value, Runnable onValue) {
        onValue.run();
        return matcher.matches(value);
    }

    private List<StoredSeries> with(String name, List<String> values) {
        return reading(() -> {
            List<StoredSeries> found = new ArrayList<>();
            Map<String, List<StoredSeries>> known = byLabel.getOrDefault(name, Map.of());
            values.forEach(value -> found.addAll(known.getOrDefault(value, List.of())));
            return found;
        });
    }

    /** Looks at each value once: a regular expression takes longer than a look-up. */
    private static Predicate<Labels> remembering(Matcher matcher, Runnable onValue) {
        if (matcher.isExact()) {
            return matcher::matches;
        }
        Map<String, Boolean> known = new HashMap<>();
        return labels -> known.computeIfAbsent(labels.get(matcher.name()), value -> matches(matcher, value, onValue));
    }

    /** The names of all labels, in order. */
    List<String> names() {
        return reading(() -> List.copyOf(byLabel.keySet()));
    }

    /** The number of values of a label. */
    int valueCount(String name) {
        return reading(() -> byLabel.getOrDefault(name, Map.of()).size());
    }

    /** The values of a label, those of most series first. */
    List<Count> values(String name) {
        List<Count> counts = new ArrayList<>();
        reading(() -> {
            byLabel.getOrDefault(name, Map.of()).forEach((value, all) -> counts.add(new Count(value, all.size())));
            return counts;
        });
        counts.sort(Comparator.comparingInt(Count::series).reversed().thenComparing(Count::value));
        return counts;
    }
}
