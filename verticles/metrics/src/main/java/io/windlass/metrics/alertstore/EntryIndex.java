package io.windlass.metrics.alertstore;

import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** The committed entries of each tenant. */
final class EntryIndex implements RecordFollower<Entry> {
    private static final int ROW_BYTES = 64;
    private static final int PAGE_MAX = 100;

    private final Records<Entry.Id, Entry> rows;
    private final Map<Integer, TreeSet<Integer>> tenants = new TreeMap<>();
    private int count;

    EntryIndex(Records<Entry.Id, Entry> rows) {
        this.rows = rows;
        rows.follow(this);
    }

    @Override
    public void enters(int row, Entry entry) {
        tenants.computeIfAbsent(entry.id().tenant(), first -> new TreeSet<>()).add(row);
        count++;
    }

    @Override
    public void leaves(int row, Entry entry) {
        TreeSet<Integer> own = tenants.get(entry.id().tenant());
        own.remove(row);
        if (own.isEmpty()) {
            tenants.remove(entry.id().tenant());
        }
        count--;
    }

    @Override
    public long memoryBytes() {
        return (long) count * ROW_BYTES;
    }

    /** The tenants that have entries. */
    List<Integer> tenants() {
        return List.copyOf(tenants.keySet());
    }

    /**
     * The entries of a tenant in the order of their rows.
     *
     * @param from the first row of the page
     */
    List<Listed> page(int tenant, int from) {
        TreeSet<Integer> own = tenants.getOrDefault(tenant, new TreeSet<>());
        return own.tailSet(from, true).stream()
                .limit(PAGE_MAX)
                .map(row -> new Listed(row, rows.at(row)))
                .toList();
    }

    /** An entry with its place. */
    record Listed(int row, Entry entry) {}
}
