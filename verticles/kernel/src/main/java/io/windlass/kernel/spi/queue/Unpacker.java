package io.windlass.kernel.spi.queue;

import io.windlass.kernel.ports.MemoryPool;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Decompresses the records of Kafka's batches, within a part of the memory budget. Any thread. */
public interface Unpacker {
    /** The most bytes that the records of one batch may have once they are decompressed. */
    int BYTES_MAX = 16 << 20;

    /** Supports no codec. */
    Unpacker NONE = new Plain(new MemoryPool("batches", 4L * BYTES_MAX));

    /**
     * Opens a stream of the decompressed bytes.
     *
     * @param codec its number in Kafka's record batches
     */
    InputStream open(int codec, ByteBuffer packed) throws IOException;

    /** Opens a stream that compresses into {@code target}; closing it writes the rest. */
    OutputStream pack(int codec, OutputStream target) throws IOException;

    /**
     * The memory that {@link #open} will take, judged from the headers in {@code packed}.
     *
     * @throws IOException if those headers are damaged
     */
    long bufferBytes(int codec, ByteBuffer packed) throws IOException;

    /** The memory for buffers and for decoded messages. */
    MemoryPool memory();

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
    }
}
