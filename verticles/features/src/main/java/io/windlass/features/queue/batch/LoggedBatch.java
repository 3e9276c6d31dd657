package io.windlass.features.queue.batch;

import java.nio.ByteBuffer;
import java.util.List;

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

    /** The batch as consumers get it, in two pieces; the second shares the stored bytes. */
    public List<ByteBuffer> pieces() {
        return List.of(
                head(ByteBuffer.allocate(HEAD_BYTES)), batch.bytes().slice(HEAD_BYTES, batch.size() - HEAD_BYTES));
    }

    /** The batch as consumers get it, in an array of its own. */
    public Batch copy() {
        return new Batch(head(batch.copy()));
    }

    private ByteBuffer head(ByteBuffer target) {
        return target.putLong(0, offset)
                .putInt(Batch.LENGTH, batch.size() - Batch.AFTER_LENGTH)
                .putInt(Batch.AFTER_LENGTH, 0);
    }
}
