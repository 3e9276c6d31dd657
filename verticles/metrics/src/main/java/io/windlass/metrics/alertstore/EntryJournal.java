package io.windlass.metrics.alertstore;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * Remembers which entries of a tenant have changed lately, so that a reader fetches only those.
 *
 * <p>A follower of rows sees no names. So the journal notes rows, and looks their names up when a
 * reader comes. It can therefore continue only from versions that were read on this node.
 */
final class EntryJournal {
    /** The journal keeps as many changes as the tenant has entries, and at least these. */
    private static final int IDS_MIN = 1_000;

    private final Set<Integer> changedRows = new TreeSet<>();
    private final Map<Integer, Entry.Id> ids = new HashMap<>();
    private final Deque<Step> steps = new ArrayDeque<>();
    private long version = -1;
    private int size;

    /** The entries that changed between the version {@code from} and the next one that was read. */
    private record Step(long from, List<Entry.Id> ids) {}

    void changed(int row) {
        // A journal that nobody has read needs no rows: its first reader takes them all.
        if (version >= 0) {
            changedRows.add(row);
        }
    }

    /** Notes that a reader sees the version {@code newest}, in which the tenant has these rows. */
    void reach(long newest, Set<Integer> rows, IntFunction<Entry.Id> idAt) {
        if (version < 0) {
            rows.forEach(row -> ids.put(row, idAt.apply(row)));
        } else if (newest != version) {
            List<Entry.Id> changed = new ArrayList<>();
            for (int row : changedRows) {
                Optional.ofNullable(ids.remove(row)).ifPresent(changed::add);
                if (rows.contains(row)) {
                    ids.put(row, idAt.apply(row));
                    changed.add(ids.get(row));
                }
            }
            changedRows.clear();
            steps.add(new Step(version, changed));
            size += changed.size() + 1;
            while (size > Math.max(IDS_MIN, rows.size())) {
                size -= steps.remove().ids().size() + 1;
            }
        }
        version = newest;
    }

    /** The entries that have changed after the version {@code known}, if the journal has them. */
    Optional<Set<Entry.Id>> since(long known) {
        Set<Entry.Id> changed = new LinkedHashSet<>();
        boolean isFound = known == version;
        for (Step step : steps) {
            isFound |= step.from() == known;
            if (step.from() >= known) {
                changed.addAll(step.ids());
            }
        }
        return isFound ? Optional.of(changed) : Optional.empty();
    }
}
