package io.windlass.features.queue.batch;

import io.windlass.kernel.spi.queue.Unpacker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Optional;

/** Removes records from batches. The others keep their bytes, their offsets and their codec. */
public final class BatchFilter {
    private BatchFilter() {}

    /**
     * A copy with the records whose indexes are in {@code kept}; empty if it would be too large, because their producer
     * compresses much better than the node.
     */
    public static Optional<Batch> keep(Batch batch, BitSet kept, Unpacker unpacker) throws BatchException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(batch.bytes().array(), batch.bytes().arrayOffset(), Batch.HEAD);
        try (RecordBatchReader reader = new RecordBatchReader(batch, unpacker);
                OutputStream records = batch.isCompressed() ? unpacker.pack(batch.codec(), all) : all) {
            for (int index = 0; index < kept.length(); index++) {
                reader.next();
                if (kept.get(index)) {
                    reader.copyTo(records);
                } else {
                    reader.skip();
                }
            }
        } catch (IOException tooLarge) {
            return Optional.empty();
        }
        return Optional.of(Batch.sealed(ByteBuffer.wrap(all.toByteArray()).putInt(Batch.COUNT, kept.cardinality())));
    }
}
