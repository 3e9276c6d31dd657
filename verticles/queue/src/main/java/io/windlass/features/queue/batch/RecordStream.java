package io.windlass.features.queue.batch;

import io.windlass.kernel.spi.queue.Unpacker;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** The bytes of the records of a batch, decompressed piece by piece, up to their limit. */
final class RecordStream implements AutoCloseable {
    private static final int WINDOW_BYTES = 32 << 10;

    private final Unpacker unpacker;
    private InputStream in = InputStream.nullInputStream();
    private long heldBytes;
    private byte[] window;
    private int at;
    private int end;

    /** The position of the window's first byte. */
    private int before;

    RecordStream(Batch batch, Unpacker unpacker) throws BatchException {
        this.unpacker = unpacker;
        window = batch.bytes().array();
        if (batch.isCompressed()) {
            open(batch.codec(), batch.bytes().slice(Batch.HEAD, batch.size() - Batch.HEAD));
        } else {
            at = batch.bytes().arrayOffset() + Batch.HEAD;
            end = batch.bytes().arrayOffset() + batch.size();
            before = -at;
        }
    }

    /** A worker has one stream at a time, so the buffers are counted even beyond the limit. */
    private void open(int codec, ByteBuffer packed) throws BatchException {
        try {
            long bytes = unpacker.bufferBytes(codec, packed);
            if (bytes > Unpacker.BYTES_MAX) {
                throw BatchException.tooLarge("a block", Unpacker.BYTES_MAX);
            }
            in = unpacker.open(codec, packed);
            window = new byte[WINDOW_BYTES];
            heldBytes = bytes + WINDOW_BYTES;
            unpacker.memory().acquire(heldBytes);
        } catch (IOException | RuntimeException e) {
            throw BatchException.undecodable(e);
        }
    }

    /** The number of bytes that were read. */
    int position() {
        return before + at;
    }

    boolean isAtEnd() throws BatchException {
        return at == end && (heldBytes == 0 || !fill());
    }

    /** Reads a zigzag varint. */
    long number() throws BatchException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            requireMore();
            byte next = window[at++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value >>> 1 ^ -(value & 1);
            }
        }
        throw BatchException.invalid("a number has no end");
    }

    void skip(int count) throws BatchException {
        if (count <= end - at) {
            at += Math.max(0, count);
            return;
        }
        for (int left = count; left > 0; ) {
            requireMore();
            int some = Math.min(left, end - at);
            at += some;
            left -= some;
        }
    }

    ByteBuffer take(int count) throws BatchException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining()) {
            requireMore();
            int some = Math.min(bytes.remaining(), end - at);
            bytes.put(window, at, some);
            at += some;
        }
        return bytes.flip();
    }

    void copyTo(OutputStream out, int count) throws BatchException, IOException {
        for (int left = count; left > 0; ) {
            requireMore();
            int some = Math.min(left, end - at);
            out.write(window, at, some);
            at += some;
            left -= some;
        }
    }

    private void requireMore() throws BatchException {
        if (isAtEnd()) {
            throw BatchException.invalid("the batch has fewer records than it says");
        }
    }

    /** The JDK reads empty gzip members by recursion, so enough of them overflow the stack. */
    private boolean fill() throws BatchException {
        before += end;
        at = 0;
        end = 0;
        try {
            end = in.readNBytes(window, 0, window.length);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw BatchException.undecodable(e);
        }
        if (before + end > Unpacker.UNPACKED_BYTES_MAX) {
            throw BatchException.tooLarge("a batch", Unpacker.UNPACKED_BYTES_MAX);
        }
        return end > 0;
    }

    @Override
    public void close() throws BatchException {
        unpacker.memory().release(heldBytes);
        try {
            in.close();
        } catch (IOException e) {
            throw BatchException.undecodable(e);
        }
    }
}
