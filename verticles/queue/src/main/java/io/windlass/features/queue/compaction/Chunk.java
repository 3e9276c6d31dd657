package io.windlass.features.queue.compaction;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.EmptyBatches;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.Compactions;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/** The batches that stay of consecutive ones, on their way into one {@link Compact}. */
final class Chunk {
    private static final int PIECES_MAX = 1_000;

    /** Bounds the work that is lost if retention overtakes the chunk, and the work of its event. */
    private static final int GONE_BYTES_MAX = 8 << 20;

    private static final int GONE_BATCHES_MAX = 8_192;

    private final long from;
    private final int bytesMax;
    private final List<Compact.Piece> pieces = new ArrayList<>();
    private int bytes;
    private long goneBytes;
    private int goneBatches;
    private long end;
    private long lastAtNanos;
    private long tombstoneAtNanos = Long.MAX_VALUE;

    Chunk(long from, int bytesMax) {
        this.from = from;
        this.end = from;
        this.bytesMax = bytesMax;
    }

    long from() {
        return from;
    }

    /** The offset after the batches that it has taken. */
    long end() {
        return end;
    }

    /** Whether the batch at {@code place} fits, even if all of it stays. The first always does. */
    boolean takes(BatchLocation place) {
        return (pieces.isEmpty() || bytes + place.bytes() <= bytesMax)
                && pieces.size() < PIECES_MAX
                && goneBytes < GONE_BYTES_MAX
                && goneBatches < GONE_BATCHES_MAX;
    }

    /** Takes the place of a batch that ends before {@code batchEnd}. */
    void replace(BatchLocation place, long batchEnd) {
        goneBytes += place.bytes();
        goneBatches++;
        lastAtNanos = place.timeNanos();
        end = batchEnd;
    }

    /** Adds what stays of the batch that was replaced last. */
    void keep(LoggedBatch rest, long cleanedAtNanos, boolean hasTombstone) {
        pieces.add(new Compact.Piece(lastAtNanos, cleanedAtNanos, rest.copy()));
        bytes += rest.batch().size() + Batch.HEAD;
        if (hasTombstone && cleanedAtNanos > 0) {
            tombstoneAtNanos = Math.min(tombstoneAtNanos, cleanedAtNanos);
        }
    }

    /** The command; {@code next} is the first batch that the chunk has not taken. */
    Compact command(TopicPartition.Id lane, BatchLocation next, long mappedEnd, boolean isLast) {
        List<Compact.Piece> all = new ArrayList<>(pieces);
        if (all.isEmpty() || all.get(all.size() - 1).logged().end() < next.offset()) {
            all.add(new Compact.Piece(lastAtNanos, 0, EmptyBatches.until(next.offset())));
        }
        return new Compact(
                lane,
                new Compactions.Extent(from, next, goneBytes, mappedEnd, tombstoneAtNanos, isLast),
                List.copyOf(all));
    }
}
