package io.windlass.kernel.record.archive;

import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rehearsal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** A {@link GroupIndex} as it will be once the rows of a {@link Rehearsal} have committed. */
public final class RehearsedIndex<K, R> {
    private final GroupIndex<R> committed;
    private final Records<K, R> rehearsed;
    private final Rehearsal tables;

    /** The uncommitted keys by group and order, also those that have left again. */
    private final Map<Long, TreeMap<Long, Set<Key>>> written = new HashMap<>();

    private int seen;

    public RehearsedIndex(GroupIndex<R> committed, Records<K, R> rehearsed, Rehearsal tables) {
        this.committed = committed;
        this.rehearsed = rehearsed;
        this.tables = tables;
    }

    /** See {@link GroupIndex#between}. */
    public List<R> between(long group, long from, long to, int limit) {
        for (List<Key> keys = rehearsed.rows().uncommitted(); seen < keys.size(); seen++) {
            Key key = keys.get(seen);
            rehearsed
                    .inMemory(key)
                    .ifPresent(row -> written(committed.groupOf(row))
                            .computeIfAbsent(committed.orderOf(row), order -> new LinkedHashSet<>())
                            .add(key));
        }
        List<R> rows = new ArrayList<>();
        for (long next = from; rows.size() < limit; ) {
            long last = Math.min(
                    to, Math.min(committed.next(group, next), written(group).ceilingKey(next)));
            Set<Key> keys = new LinkedHashSet<>(written(group).getOrDefault(last, Set.of()));
            committed
                    .between(group, last, last, limit)
                    .forEach(row ->
                            keys.add(rehearsed.table().key(rehearsed.table().keyOf(row))));
            tables.spend((long) keys.size() * Rehearsal.ROW_WORK);
            keys.stream()
                    .flatMap(key -> rehearsed.inMemory(key).stream())
                    .filter(row -> committed.groupOf(row) == group && committed.orderOf(row) == last)
                    .limit(limit - rows.size())
                    .forEach(rows::add);
            if (last == to) {
                break;
            }
            next = last + 1;
        }
        return rows;
    }

    private NavigableMap<Long, Set<Key>> written(long group) {
        return written.computeIfAbsent(group, any -> new TreeMap<>(Map.of(Long.MAX_VALUE, new LinkedHashSet<>())));
    }
}
