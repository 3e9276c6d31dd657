package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.BlockMerge.Erasure;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/** Deletes and replaces stored samples: it seals the head, and rewrites blocks. Thread-safe. */
final class StoreEditor {
    /** Senders that conflict all the time cause one rewrite in this time. */
    private static final long RESOLVE_MILLIS = 60_000;

    private final Compactor keeping;
    private final StoreHead head;
    private final StoreReader reader;
    private final Conflicts conflicts;
    private final UnconfirmedSamples unconfirmed;
    private volatile long resolvedAt;

    StoreEditor(
            Compactor keeping,
            StoreHead head,
            StoreReader reader,
            Conflicts conflicts,
            UnconfirmedSamples unconfirmed) {
        this.keeping = keeping;
        this.head = head;
        this.reader = reader;
        this.conflicts = conflicts;
        this.unconfirmed = unconfirmed;
    }

    Conflicts conflicts() {
        return conflicts;
    }

    void erase(SeriesCatalog catalog, List<Matcher> matchers, long fromMillis, long toMillis) throws IOException {
        BitSet series = new BitSet();
        List<Matcher> spelled = matchers.stream().map(Matcher::asSpelled).toList();
        try (SelectedSeries selected = catalog.select(spelled, fromMillis, 0, new SampleBudget(Long.MAX_VALUE))) {
            selected.forEach(one -> series.set(one.id));
        }
        Erasure erasure = new Erasure(series, fromMillis, toMillis);
        unconfirmed.erase(erasure);

        synchronized (keeping) {
            try {
                head.seal();
            } catch (IOException full) {
                // A block that loses all its samples goes without a write, and makes room.
                new Attempts().attempt(() -> keeping.erase(erasure));
                head.seal();
            }
            keeping.erase(erasure);
            conflicts.forget(erasure);
            head.forgetUnused();
        }
    }

    /**
     * Notes the copies from another node that beat stored values.
     *
     * @throws NoRoomException if the disk does not take earlier winners
     */
    void compare(Map<StoredSeries, SampleList> copies) {
        if (!copies.isEmpty() && conflicts.isFull()) {
            try {
                resolve();
            } catch (IOException full) {
                throw NoRoomException.disk(SampleRoom.refusal(full));
            }
        }
        copies.forEach((series, theirs) -> {
            theirs.order();
            SampleList ours = reader.firstValues(series, theirs);
            for (int i = 0; i < theirs.size(); i++) {
                if (Conflicts.beats(theirs.value(i), ours.value(i))) {
                    conflicts.add(series.id, theirs.time(i), theirs.value(i));
                }
            }
        });
    }

    /** Writes the winners of conflicts, unless it has just done so. */
    void resolveIfDue(long nowMillis) throws IOException {
        if (!conflicts.isEmpty() && Math.abs(nowMillis - resolvedAt) >= RESOLVE_MILLIS) {
            resolvedAt = nowMillis;
            resolve();
        }
    }

    private void resolve() throws IOException {
        synchronized (keeping) {
            Map<Integer, SampleList> winners = conflicts.all();
            head.seal();
            keeping.resolve(winners);
            conflicts.forget(winners);
        }
    }
}
