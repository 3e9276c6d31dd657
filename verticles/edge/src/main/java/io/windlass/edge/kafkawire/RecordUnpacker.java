package io.windlass.edge.kafkawire;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.spi.queue.Unpacker;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.CompressionType;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.utils.BufferSupplier;
import org.apache.kafka.common.utils.ByteBufferOutputStream;
import org.apache.kafka.common.utils.ByteUtils;

/** Decompresses records as Kafka's client does: gzip, snappy, lz4 and zstd. */
public record RecordUnpacker(MemoryPool memory, UnpackedBatches cache, boolean isCaching) implements Unpacker {
    /** The buffers of Kafka's streams, and the window of gzip. */
    private static final int STREAM_BYTES = 128 << 10;

    /** Zstandard keeps a window outside the heap, which the limit on the output bounds. */
    private static final int ZSTD_BYTES = 256 << 10;

    private static final long SNAPPY_MAGIC = 0x82_53_4E_41_50_50_59_00L;
    private static final int SNAPPY_HEAD = 16;
    private static final int PACKED_BYTES = 1 << 10;

    /** The place of the byte whose bits 4 to 6 give the size of blocks in an LZ4 frame. */
    private static final int LZ4_BLOCK_SIZE = 5;

    public RecordUnpacker(MemoryPool memory) {
        this(memory, new UnpackedBatches(memory), false);
    }

    /** An unpacker outside the budget of a node, for tools. */
    public RecordUnpacker() {
        this(Unpacker.NONE.memory());
    }

    @Override
    public Unpacker caching() {
        return new RecordUnpacker(memory, cache, true);
    }

    @Override
    public InputStream open(int codec, ByteBuffer packed) {
        return isCaching ? cache.open(codec, packed, () -> decompress(codec, packed)) : decompress(codec, packed);
    }

    private static InputStream decompress(int codec, ByteBuffer packed) {
        return Compression.of(CompressionType.forId(codec))
                .build()
                .wrapForInput(packed.duplicate(), RecordBatch.MAGIC_VALUE_V2, BufferSupplier.NO_CACHING);
    }

    @Override
    public OutputStream pack(int codec, OutputStream target) {
        ByteBufferOutputStream packed = new ByteBufferOutputStream(PACKED_BYTES);
        OutputStream records =
                Compression.of(CompressionType.forId(codec)).build().wrapForOutput(packed, RecordBatch.MAGIC_VALUE_V2);
        return new BufferedOutputStream(records) {
            @Override
            public synchronized void write(byte[] bytes, int from, int count) throws IOException {
                if (packed.position() > PACKED_BYTES_MAX) {
                    throw new IOException("the compressed records exceed " + PACKED_BYTES_MAX + " bytes");
                }
                super.write(bytes, from, count);
            }

            @Override
            public void close() throws IOException {
                super.close();
                target.write(packed.buffer().array(), 0, packed.position());
            }
        };
    }

    @Override
    public long bufferBytes(int codec, ByteBuffer packed) throws IOException {
        try {
            return STREAM_BYTES
                    + switch (CompressionType.forId(codec)) {
                        case SNAPPY -> largestSnappyBlock(packed.slice());
                        case LZ4 -> 2L << (8 + 2 * ((packed.slice().get(LZ4_BLOCK_SIZE) >> 4) & 7));
                        case ZSTD -> ZSTD_BYTES;
                        default -> 0;
                    };
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException broken) {
            throw new IOException("the compressed bytes are cut short", broken);
        }
    }

    /**
     * The library allocates whatever a block announces. Java's clients send a header and blocks
     * with their lengths, librdkafka a single bare block.
     */
    private static long largestSnappyBlock(ByteBuffer in) {
        if (!isSnappyHead(in)) {
            return Integer.toUnsignedLong(ByteUtils.readUnsignedVarint(in));
        }
        long largest = 0;
        while (in.hasRemaining()) {
            int length = SNAPPY_HEAD;
            if (!isSnappyHead(in)) {
                length = in.getInt();
                ByteBuffer block = in.slice(in.position(), length);
                largest = Math.max(largest, Integer.toUnsignedLong(ByteUtils.readUnsignedVarint(block)));
            }
            in.position(in.position() + length);
        }
        return largest;
    }

    private static boolean isSnappyHead(ByteBuffer in) {
        return in.remaining() >= SNAPPY_HEAD && in.getLong(in.position()) == SNAPPY_MAGIC;
    }
}
