package io.windlass.features.queue.batch;

import java.nio.ByteBuffer;

/** Writes the batches that have no message for a reader. */
public final class EmptyBatches {
    private static final int MARKER_TYPE = Batch.HEAD + 8;

    private EmptyBatches() {}

    /** A batch without records, after which a consumer goes on at {@code end}. */
    public static Batch until(long end) {
        ByteBuffer out = head(0, -1, Batch.NO_PRODUCER, -1);
        return Batch.sealed(out.putLong(0, end - 1));
    }

    /** The control batch that ends a transaction in a partition. */
    public static Batch marker(long producer, int epoch, boolean isCommit, long timeMillis) {
        // Zigzag lengths. The key is a version and the type, the value a version and an epoch.
        byte[] record = {32, 0, 0, 0, 8, 0, 0, 0, (byte) (isCommit ? 1 : 0), 12, 0, 0, 0, 0, 0, 0, 0};
        return Batch.sealed(head(record.length, timeMillis, producer, epoch)
                .putShort(Batch.ATTRIBUTES, (short) (Batch.TRANSACTIONAL | Batch.CONTROL))
                .putInt(Batch.COUNT, 1)
                .put(Batch.HEAD, record));
    }

    public static boolean isAbortMarker(Batch batch) {
        return (batch.bytes().getShort(Batch.ATTRIBUTES) & Batch.CONTROL) != 0
                && batch.bytes().get(MARKER_TYPE) == 0;
    }

    private static ByteBuffer head(int recordBytes, long timeMillis, long producer, int epoch) {
        return ByteBuffer.allocate(Batch.HEAD + recordBytes)
                .put(Batch.MAGIC, Batch.VERSION)
                .putLong(Batch.FIRST_TIME, timeMillis)
                .putLong(Batch.MAX_TIME, timeMillis)
                .putLong(Batch.PRODUCER, producer)
                .putShort(Batch.PRODUCER_EPOCH, (short) epoch)
                .putInt(Batch.PRODUCER_SEQUENCE, -1);
    }
}
