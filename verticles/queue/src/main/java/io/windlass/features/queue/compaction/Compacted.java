package io.windlass.features.queue.compaction;

import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.LargeBatch;
import io.windlass.features.queue.state.RetainedMessages;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.topics.BatchEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;

/**
 * A chunk of a lane was compacted. This event holds its batches, and is their node in the index.
 */
@Message(value = 0x08C0, format = 3)
public record Compacted(Compact cause) implements BatchEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.compactions.add(
                state.lane(cause.lane()).orElseThrow(), cause.extent(), places(moment.sequence()), moment);
        LargeBatch.attach(state, cause.first(), cause.first().baseOffset(), moment);
    }

    /** A gap belongs to the batch after it, so that a read from any offset gets further. */
    @Override
    public List<BatchLocation> places(long sequence) {
        List<BatchLocation> places = new ArrayList<>();
        long offset = cause.extent().from();
        for (Compact.Piece piece : cause.pieces()) {
            places.add(new BatchLocation(
                    offset, sequence, places.size(), piece.batch().wholeSize(), piece.appendedAtNanos()));
            offset = piece.logged().end();
        }
        return places;
    }

    @Override
    public LoggedBatch batch(BatchLocation place) {
        return cause.pieces().get(place.part()).logged();
    }

    @Override
    public long cleanedAtNanos(BatchLocation place) {
        return cause.pieces().get(place.part()).cleanedAtNanos();
    }

    @Override
    public boolean isRetained(RetainedMessages messages, long sequence) {
        return messages.has(cause.lane(), cause.extent().next().offset(), sequence);
    }
}
