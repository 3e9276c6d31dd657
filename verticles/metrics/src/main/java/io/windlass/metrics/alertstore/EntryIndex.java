package io.windlass.metrics.alertstore;

import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The committed entries of each tenant. */
final class EntryIndex implements RecordFollower<Entry> {
    private static final int ROW_BYTES = 256;
    private static final int PAGE_MAX = 100;

    private final Records<Entry.Id, Entry> rows;
    private final Map<Integer, TreeSet<Integer>> tenants = new TreeMap<>();
    private final Map<Integer, EntryJournal> journals = new TreeMap<>();
    private int count;

    EntryIndex(Records<Entry.Id, Entry> rows) {
        this.rows = rows;
        rows.follow(this);
    }

    @Override
    public void enters(int row, Entry entry) {
        tenants.computeIfAbsent(entry.id().tenant(), first -> new TreeSet<>()).add(row);
        journals.computeIfAbsent(entry.id().tenant(), first -> new EntryJournal())
                .changed(row);
        count++;
    }

    @Override
    public void leaves(int row, Entry entry) {
        TreeSet<Integer> own = tenants.get(entry.id().tenant());
        own.remove(row);
        journals.get(entry.id().tenant()).changed(row);
        if (own.isEmpty()) {
            journals.remove(entry.id().tenant());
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
     * @param version the tenant's version, from which the reader may ask for changes
     */
    List<Listed> page(int tenant, int from, long version) {
        journal(tenant, version);
        TreeSet<Integer> own = tenants.getOrDefault(tenant, new TreeSet<>());
        return own.tailSet(from, true).stream()
                .limit(PAGE_MAX)
                .map(row -> new Listed(row, rows.at(row)))
                .toList();
    }

    /** The entries that differ between two versions of a tenant, if they are known. */
    Optional<Set<Entry.Id>> changed(int tenant, long known, long newest) {
        return journal(tenant, newest).flatMap(journal -> journal.since(known));
    }

    private Optional<EntryJournal> journal(int tenant, long version) {
        Optional<EntryJournal> journal = Optional.ofNullable(journals.get(tenant));
        journal.ifPresent(own ->
                own.reach(version, tenants.get(tenant), row -> rows.at(row).id()));
        return journal;
    }

    /** An entry with its place. */
    record Listed(int row, Entry entry) {}
}
