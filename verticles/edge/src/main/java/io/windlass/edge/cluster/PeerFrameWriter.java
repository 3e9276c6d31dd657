package io.windlass.edge.cluster;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;

/**
 * Copies frames into socket buffers, coalescing small frames and splitting large ones. Used on the
 * socket's event loop.
 */
final class PeerFrameWriter {
    /** Larger writes are no faster, and buffers beyond a few MiB are not pooled. */
    private static final int PIECE_BYTES = 256 * 1024;

    /** The high-water mark of unsent bytes. It bounds how much data a ping can queue behind. */
    private static final int UNSENT_BYTES_MAX = 2 * 1024 * 1024;

    private final ChannelHandlerContext context;
    private final Runnable onRoom;
    private ByteBuf piece = Unpooled.EMPTY_BUFFER;
    private int unsentBytes;

    /** Calls {@code onRoom} whenever a socket write completes. */
    PeerFrameWriter(ChannelHandlerContext context, Runnable onRoom) {
        this.context = context;
        this.onRoom = onRoom;
    }

    /** Whether the unsent bytes are below the high-water mark. */
    boolean hasRoom() {
        return unsentBytes < UNSENT_BYTES_MAX;
    }

    /** Writes a frame; its tail stays buffered until {@link #flush}. */
    void write(Frame frame) {
        int remaining = frame.bytes();
        remaining = put(frame.head(), remaining);
        for (byte[] part : frame.parts()) {
            remaining = put(part, remaining);
        }
    }

    /** Sends what has been written. */
    void flush() {
        if (!piece.isReadable()) {
            return;
        }
        ByteBuf full = piece;
        int bytes = full.readableBytes();
        piece = Unpooled.EMPTY_BUFFER;
        unsentBytes += bytes;
        context.writeAndFlush(full).addListener(written -> {
            unsentBytes -= bytes;
            onRoom.run();
        });
    }

    /**
     * Copies {@code part} of a frame with {@code remaining} bytes to write; returns the new
     * remainder.
     */
    private int put(byte[] part, int remaining) {
        int at = 0;
        while (at < part.length) {
            if (piece.maxWritableBytes() == 0) {
                flush();
                int bytes = Math.min(PIECE_BYTES, remaining - at);
                piece = PooledByteBufAllocator.DEFAULT.directBuffer(bytes, PIECE_BYTES);
            }
            int count = Math.min(part.length - at, piece.maxWritableBytes());
            piece.writeBytes(part, at, count);
            at += count;
        }
        return remaining - part.length;
    }
}
