package io.windlass.features.queue.state;

import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Searches the committed rows for {@link Orphans}, a slice at each call. After a change of the
 * topics it repeats its passes until one finds nothing, so it needs no index and costs nothing at
 * rest.
 */
public final class OrphanSearch {
    /** The keys of so many rows fit into the smallest frame of the log. */
    private static final int SLICE_ROWS = 4_000;

    private final Topics topics;
    private final Map<Integer, Boolean> deleted = new HashMap<>();

    /** The value of {@link Topics#changes} at the start of this pass. */
    private long passChanges = -1;

    /** The same for the last pass that found nothing. */
    private long cleanChanges = -1;

    /** The rows that this pass has still to look at, by table. */
    private final IdentityHashMap<Records<?, ?>, Long> left = new IdentityHashMap<>();

    private boolean hasFound;
    private int room;

    OrphanSearch(Topics topics) {
        this.topics = topics;
    }

    /** The orphans in the next slice, if it has any. */
    public Optional<Orphans> next(Deadlines deadlines) {
        if (cleanChanges == topics.changes()) {
            return Optional.empty();
        }
        deadlines.again();
        if (left.isEmpty()) {
            passChanges = topics.changes();
            hasFound = false;
        }
        room = SLICE_ROWS;
        deleted.clear();
        Orphans found = new Orphans(
                slice(topics.sentIds, SentId::id, row -> row.id().topic()),
                slice(topics.delayed, Delayed::id, row -> row.lane().topic()),
                slice(topics.producers, Producer::id, row -> row.id().topic()),
                slice(topics.deliveries.all, Delivery::id, row -> row.id().topic()),
                slice(topics.readers.progress, Progress::id, row -> row.id().topic()));
        boolean exist = found.exist(topics);
        hasFound |= exist;
        if (room > 0) {
            left.clear();
            cleanChanges = hasFound ? cleanChanges : passChanges;
        }
        return exist ? Optional.of(found) : Optional.empty();
    }

    /** Goes from the last row to the first, since a removal moves the last row into the gap. */
    private <K, R> List<K> slice(Records<K, R> rows, Function<R, K> key, ToIntFunction<R> topic) {
        List<K> keys = new ArrayList<>();
        long end = Math.min(rows.count(), left.getOrDefault(rows, Long.MAX_VALUE));
        for (; end > 0 && room > 0; end--, room--) {
            R row = rows.at((int) end - 1);
            if (deleted.computeIfAbsent(topic.applyAsInt(row), this::isDeleted)) {
                keys.add(key.apply(row));
            }
        }
        left.put(rows, end);
        return keys;
    }

    private boolean isDeleted(int topic) {
        return topics.numbered(topic).isEmpty();
    }
}
