package io.windlass.metrics.alertstore;

import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** The entries of one partition. */
public final class Alerts {
    static final List<RowType<?>> TABLES = List.of(
            Entry.ROWS,
            Entry.Tally.ROWS,
            Entry.Version.ROWS,
            PushedGroups.Head.ROWS,
            PushedGroups.Piece.ROWS,
            PushedGroups.Total.ROWS,
            RetentionRow.ROWS);

    final Records<Entry.Id, Entry> entries;
    final Records<Entry.Tally.Key, Entry.Tally> tallies;
    final Records<Integer, Entry.Version> versions;
    final Records<Integer, RetentionRow> retentions;
    final EntryIndex index;
    final PushedGroups pushed;

    Alerts(TableSource source) {
        this.entries = Entry.ROWS.in(source);
        this.tallies = Entry.Tally.ROWS.in(source);
        this.versions = Entry.Version.ROWS.in(source);
        this.retentions = RetentionRow.ROWS.in(source);
        this.index = new EntryIndex(entries);
        this.pushed = new PushedGroups(source);
    }

    /** The tenants that have entries. */
    public List<Integer> tenants() {
        return index.tenants();
    }

    long version(int tenant) {
        return versions.find(tenant).map(Entry.Version::number).orElse(0L);
    }

    int count(int tenant, Entry.Kind kind) {
        return tallies.find(new Entry.Tally.Key(tenant, kind))
                .map(Entry.Tally::count)
                .orElse(0);
    }

    /** Puts an entry, or removes it if the text is empty. */
    void change(Entry.Id id, String text) {
        boolean before = entries.contains(id);
        boolean after = !text.isEmpty();
        if (after) {
            entries.put(new Entry(id, text));
        } else if (before) {
            entries.remove(id);
        }
        if (before != after) {
            int count = count(id.tenant(), id.kind()) + (after ? 1 : -1);
            tallies.put(new Entry.Tally(new Entry.Tally.Key(id.tenant(), id.kind()), count));
        }
    }
}
