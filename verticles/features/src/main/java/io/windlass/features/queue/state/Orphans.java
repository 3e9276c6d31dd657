package io.windlass.features.queue.state;

import io.windlass.kernel.record.Records;
import java.util.List;

/**
 * Rows that belong to deleted topics. Topic numbers are never reused, so nothing reads them again.
 */
public record Orphans(
        List<SentId.Id> sentIds,
        List<Delayed.Id> delayed,
        List<Producer.Id> producers,
        List<DeadLetter.Id> letters,
        List<Progress.Id> progress) {
    /** Whether any of the rows still exists. */
    public boolean exist(Topics state) {
        return sentIds.stream().anyMatch(state.sentIds::contains)
                || delayed.stream().anyMatch(state.delayed::contains)
                || producers.stream().anyMatch(state.producers::contains)
                || letters.stream().anyMatch(state.deadLetters.all::contains)
                || progress.stream().anyMatch(state.readers.progress::contains);
    }

    /** Removes the rows that still exist. */
    public void remove(Topics state) {
        remove(state.sentIds, sentIds);
        remove(state.delayed, delayed);
        remove(state.producers, producers);
        remove(state.deadLetters.all, letters);
        remove(state.readers.progress, progress);
        remove(state.readers.openKeys, progress);
    }

    private static <K> void remove(Records<K, ?> rows, List<K> keys) {
        for (K key : keys) {
            if (rows.contains(key)) {
                rows.remove(key);
            }
        }
    }
}
