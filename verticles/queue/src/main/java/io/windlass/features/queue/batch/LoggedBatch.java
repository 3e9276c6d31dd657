package io.windlass.features.queue.batch;

import java.nio.ByteBuffer;

/**
 * A batch in a partition. After compaction not all of its offsets have a message.
 *
 * @param offset its base offset
 */
public record LoggedBatch(long offset, Batch batch) {
    /** The offset after its last one. */
    public long end() {
        return offset + batch.offsets();
    }

    /** The header as consumers get it, in an array of its own. */
    public Batch header() {
        return addressed(ByteBuffer.allocate(Batch.HEAD).put(0, batch.bytes(), 0, Batch.HEAD));
    }

    /** The batch as consumers get it, in an array of its own. */
    public Batch copy() {
        return addressed(batch.copy());
    }

    private Batch addressed(ByteBuffer copy) {
        return new Batch(copy.putLong(0, offset).putInt(Batch.AFTER_LENGTH, 0));
    }
}
