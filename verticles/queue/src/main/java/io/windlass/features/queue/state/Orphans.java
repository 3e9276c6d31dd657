package io.windlass.features.queue.state;

import java.util.List;

/** Rows of deleted topics, and purged delayed messages. Their keys are never reused, so nothing reads them again. */
public record Orphans(
        List<SentId.Id> sentIds,
        List<Delayed.Id> delayed,
        List<Producer.Id> producers,
        List<Delivery.Id> letters,
        List<Progress.Id> progress) {
    /** Whether any of the rows still exists. */
    public boolean exist(Topics state) {
        return sentIds.stream().anyMatch(state.sentIds::contains)
                || delayed.stream().anyMatch(state.delayed::contains)
                || producers.stream().anyMatch(state.producers::contains)
                || letters.stream().anyMatch(state.deliveries::contains)
                || progress.stream().anyMatch(state.readers.progress::contains);
    }

    /** Removes the rows that still exist. */
    public void remove(Topics state) {
        sentIds.forEach(state.sentIds::removeIfPresent);
        delayed.forEach(state.delayed::removeIfPresent);
        producers.forEach(state.producers::removeIfPresent);
        letters.forEach(state.deliveries::remove);
        progress.forEach(state.readers.progress::removeIfPresent);
        progress.forEach(state.readers.spans.openKeys::removeIfPresent);
        progress.forEach(state.deliveries.open::forget);
    }
}
