package io.windlass.features.queue.batch;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A batch in a partition. After compaction not all of its offsets have a message.
 *
 * @param offset its base offset
 */
public record LoggedBatch(long offset, Batch batch) {
    /** The base offset, the length and the leader epoch. */
    private static final int HEAD_BYTES = Batch.MAGIC;

    /** The offset after its last one. */
    public long end() {
        return offset + batch.offsets();
    }

    /** The batch as consumers get it: a head and the stored bytes that {@code sharing} gives, or else a copy. */
    public List<ByteBuffer> pieces(Function<ByteBuffer, Optional<ByteBuffer>> sharing) {
        return sharing.apply(batch.bytes().slice(HEAD_BYTES, batch.size() - HEAD_BYTES))
                .map(rest -> List.of(head(ByteBuffer.allocate(HEAD_BYTES)), rest))
                .orElseGet(() -> List.of(copy().bytes()));
    }

    /** The batch as consumers get it, in an array of its own. */
    public Batch copy() {
        return new Batch(head(batch.copy()));
    }

    private ByteBuffer head(ByteBuffer target) {
        return target.putLong(0, offset)
                .putInt(Batch.LENGTH, batch.wholeSize() - Batch.AFTER_LENGTH)
                .putInt(Batch.AFTER_LENGTH, 0);
    }
}
