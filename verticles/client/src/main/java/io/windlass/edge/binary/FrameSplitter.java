package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.Optional;

/**
 * Splits the bytes of one connection into frames.
 *
 * <p>A frame that arrives within one chunk is delivered without copying. A partial frame is
 * collected in a buffer that grows as bytes arrive, up to the maximum frame size. Reading stops at
 * the first error, because the next frame boundary is then unknown.
 *
 * <p>Used on one event loop.
 */
final class FrameSplitter {
    private final FrameCheck check;
    private final Receiver receiver;
    private ByteBuf partial = Unpooled.EMPTY_BUFFER;
    private boolean hasEnded;
    private long frames;

    /** Receives the frames. */
    interface Receiver {
        /**
         * Receives a complete frame. {@code payload} is valid only during the call unless it is
         * retained.
         */
        void frame(FrameHeader header, ByteBuf payload);

        /**
         * Reports a protocol error. The receiver must send it in an ERROR frame and close the
         * connection.
         */
        void broken(Breach why);
    }

    /** Creates a splitter that accepts payloads of up to {@code payloadBytesMax} bytes. */
    FrameSplitter(int payloadBytesMax, Receiver receiver) {
        this.check = new FrameCheck(payloadBytesMax);
        this.receiver = receiver;
    }

    /** Consumes bytes from the connection. The caller keeps ownership of {@code chunk}. */
    void feed(ByteBuf chunk) {
        while (chunk.isReadable() && !hasEnded) {
            if (partial.isReadable()) {
                continueWith(chunk);
            } else {
                beginWith(chunk);
            }
        }
    }

    /** Discards any partial frame and ignores further input. */
    void end() {
        hasEnded = true;
        partial.release();
        partial = Unpooled.EMPTY_BUFFER;
    }

    /** The capacity of the buffer for a partial frame. */
    int heldBytes() {
        return partial.capacity();
    }

    /** The number of frames so far. */
    long frames() {
        return frames;
    }

    private void beginWith(ByteBuf chunk) {
        int missing = missing(chunk);
        if (hasEnded) {
            return;
        }
        if (missing == 0) {
            int at = chunk.readerIndex();
            FrameHeader header = FrameHeader.read(chunk, at);
            chunk.skipBytes(header.frameBytes());
            deliver(header, chunk, at);
        } else {
            int longest = FrameHeader.BYTES + check.payloadBytesMax();
            partial = PooledByteBufAllocator.DEFAULT.directBuffer(chunk.readableBytes(), longest);
            partial.writeBytes(chunk);
        }
    }

    private void continueWith(ByteBuf chunk) {
        int missing = missing(partial);
        int count = Math.min(missing, chunk.readableBytes());
        reserve(count, missing);
        partial.writeBytes(chunk, count);
        if (missing(partial) == 0 && !hasEnded) {
            // The receiver may call end() during delivery.
            ByteBuf whole = partial;
            partial = Unpooled.EMPTY_BUFFER;
            try {
                deliver(FrameHeader.read(whole, 0), whole, 0);
            } finally {
                whole.release();
            }
        }
    }

    /**
     * Grows the buffer for {@code count} more bytes, to at most twice the bytes received and never
     * beyond the end of the frame.
     */
    private void reserve(int count, int missing) {
        int needed = partial.readableBytes() + count;
        if (needed > partial.capacity()) {
            int whole = partial.readableBytes() + missing;
            partial.capacity(Math.min(whole, Math.max(needed, 2 * partial.capacity())));
        }
    }

    /**
     * The number of bytes missing from the frame that begins a buffer, or from its header if that
     * is incomplete; ends the connection if the bytes are invalid.
     */
    private int missing(ByteBuf bytes) {
        int at = bytes.readerIndex();
        int available = bytes.readableBytes();
        Optional<Breach> breach = check.beginning(bytes, at, available);
        if (breach.isEmpty() && available >= FrameHeader.BYTES) {
            breach = check.header(bytes, at);
        }
        if (breach.isPresent()) {
            breakOff(breach.get());
            return 0;
        }
        int whole = available < FrameHeader.BYTES
                ? FrameHeader.BYTES
                : FrameHeader.BYTES + (int) FrameHeader.payloadBytes(bytes, at);
        return Math.max(0, whole - available);
    }

    private void deliver(FrameHeader header, ByteBuf bytes, int at) {
        Optional<Breach> breach = check.frame(header, bytes, at);
        if (breach.isPresent()) {
            breakOff(breach.get());
        } else {
            frames++;
            receiver.frame(header, bytes.slice(at + FrameHeader.BYTES, header.payloadBytes()));
        }
    }

    private void breakOff(Breach why) {
        end();
        receiver.broken(why);
    }
}
