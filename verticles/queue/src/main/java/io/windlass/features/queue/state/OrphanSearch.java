package io.windlass.features.queue.state;

import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Searches the committed rows for {@link Orphans}, a slice of each table at each call. After a change of the topics it
 * repeats its passes until one finds nothing, so it needs no index and costs nothing at rest.
 */
public final class OrphanSearch {
    /** The keys of so many rows of each table fit into the smallest frame of the log. */
    private static final int SLICE_ROWS = 1_000;

    private final Topics topics;
    private final Pass sentIds = new Pass();
    private final Pass producers = new Pass();
    private final Pass letters = new Pass();
    private final Pass open = new Pass();
    private final Pass progress = new Pass();

    OrphanSearch(Topics topics) {
        this.topics = topics;
    }

    /** The orphans in the next slices, if they have any. */
    public Optional<Orphans> next(Deadlines deadlines) {
        List<Delivery.Id> dead =
                letters.slice(topics.deliveries.letterRows, row -> row.id().topic(), deadlines);
        Orphans found = new Orphans(
                sentIds.slice(topics.sentIds, SentId::topicNumber, deadlines),
                List.of(),
                producers.slice(topics.producers, Producer::topicNumber, deadlines),
                dead.isEmpty()
                        ? open.slice(
                                topics.deliveries.open.rows, row -> row.id().topic(), deadlines)
                        : dead,
                progress.slice(topics.readers.progress, row -> row.id().topic(), deadlines));
        return found.exist(topics) ? Optional.of(found) : Optional.empty();
    }

    /** Each table has its own pass, so that a large one does not hold up the others. */
    private final class Pass {
        /** The value of {@link Topics#changes} at the start of this pass; -1 once it has found a row. */
        private long cleanChanges = -1;

        private long rowsLeft;

        /** Goes from the last row to the first, since a removal moves the last row into the gap. */
        @SuppressWarnings("MixedMutabilityReturnType")
        <K, R> List<K> slice(Records<K, R> rows, ToIntFunction<R> topic, Deadlines deadlines) {
            if (rowsLeft == 0) {
                if (cleanChanges == topics.changes()) {
                    return List.of();
                }
                cleanChanges = topics.changes();
                rowsLeft = rows.count();
            }
            deadlines.again();
            List<K> keys = new ArrayList<>();
            Map<Integer, Boolean> deleted = new HashMap<>();
            rowsLeft = Math.min(rowsLeft, rows.count());
            for (int i = 0; i < SLICE_ROWS && rowsLeft > 0; i++) {
                R row = rows.at((int) --rowsLeft);
                if (deleted.computeIfAbsent(
                        topic.applyAsInt(row), number -> topics.numbered(number).isEmpty())) {
                    keys.add(rows.table().keyOf(row));
                    cleanChanges = -1;
                }
            }
            return keys;
        }
    }
}
