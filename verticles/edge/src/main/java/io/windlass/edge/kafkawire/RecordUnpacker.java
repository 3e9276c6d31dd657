package io.windlass.edge.kafkawire;

import io.windlass.kernel.spi.queue.Unpacker;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.CompressionType;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.utils.BufferSupplier;

/** Decompresses records as Kafka's client does: gzip, snappy, lz4 and zstd. */
public final class RecordUnpacker implements Unpacker {
    /** Limits the decompressed size, since a few bytes can expand enormously. */
    private static final int BYTES_MAX = 16 << 20;

    @Override
    public Optional<ByteBuffer> unpack(int codec, ByteBuffer packed) {
        try (InputStream in =
                Compression.of(CompressionType.forId(codec))
                        .build()
                        .wrapForInput(
                                packed.duplicate(),
                                RecordBatch.MAGIC_VALUE_V2,
                                BufferSupplier.NO_CACHING)) {
            byte[] bytes = in.readNBytes(BYTES_MAX);
            return bytes.length < BYTES_MAX
                    ? Optional.of(ByteBuffer.wrap(bytes))
                    : Optional.empty();
        } catch (IOException | KafkaException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }
}
