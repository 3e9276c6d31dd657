package io.windlass.kernel.spi.queue;

import io.windlass.kernel.ports.MemoryPool;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Decompresses the records of Kafka's batches, within a part of the memory budget. Any thread. */
public interface Unpacker {
    /** The most bytes of a batch as it is stored, and of any part of it that is decompressed into memory. */
    int BYTES_MAX = 16 << 20;

    /** The most bytes of a batch once it is decompressed. They are read as a stream, so this bounds the work. */
    int UNPACKED_BYTES_MAX = 128 << 20;

    /** Room for {@link #BYTES_MAX} that a codec fails to compress. */
    int PACKED_BYTES_MAX = BYTES_MAX + (1 << 20);

    /** Supports no codec. */
    Unpacker NONE = new Plain(new MemoryPool("batches", 4L * BYTES_MAX));

    /**
     * Opens a stream of the decompressed bytes.
     *
     * @param codec its number in Kafka's record batches
     */
    InputStream open(int codec, ByteBuffer packed) throws IOException;

    /**
     * Opens a stream that compresses into {@code target}; closing it writes the rest. It may fail once the result
     * exceeds {@link #PACKED_BYTES_MAX}.
     */
    OutputStream pack(int codec, OutputStream target) throws IOException;

    /**
     * The memory that {@link #open} will take, judged from the headers in {@code packed}.
     *
     * @throws IOException if those headers are damaged
     */
    long bufferBytes(int codec, ByteBuffer packed) throws IOException;

    /** The memory for buffers and for decoded messages. */
    MemoryPool memory();

    /** The same for readers that take a batch in parts: it keeps the newest batches in their decompressed form. */
    Unpacker caching();

    /** An unpacker for batches without compression. */
    record Plain(MemoryPool memory) implements Unpacker {
        @Override
        public InputStream open(int codec, ByteBuffer packed) throws IOException {
            throw new IOException("no codec " + codec);
        }

        @Override
        public OutputStream pack(int codec, OutputStream target) throws IOException {
            throw new IOException("no codec " + codec);
        }

        @Override
        public long bufferBytes(int codec, ByteBuffer packed) {
            return 0;
        }

        @Override
        public Unpacker caching() {
            return this;
        }
    }
}
