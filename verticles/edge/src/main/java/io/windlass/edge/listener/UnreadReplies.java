package io.windlass.edge.listener;

import io.netty.channel.Channel;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the reply bytes that one client has not read. The node keeps serving up to a limit, so a
 * client may pipeline all its requests before it reads. Used on the connection's event loop.
 */
public final class UnreadReplies {
    /** The allowance of each connection even when the shared budget is exhausted. */
    private static final int GUARANTEED_BYTES = 64 * 1_024;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ReplyRoom room;
    private long bytes;
    private long readNanos;
    private boolean hasEnded;

    /** Charges unread replies to the budget {@code room}. */
    public UnreadReplies(ReplyRoom room) {
        this.room = room;
    }

    /** Records that {@code more} bytes were queued for the client. */
    public void add(int more, long nowNanos) {
        if (bytes == 0) {
            readNanos = nowNanos;
        }
        bytes += more;
        room.pool().acquire(more);
    }

    /** Records that {@code less} bytes were written to the socket. */
    public void read(int less, long nowNanos) {
        if (!hasEnded) {
            readNanos = nowNanos;
            bytes -= less;
            room.pool().release(less);
        }
    }

    /** Releases the connection's share of the budget when it closes. */
    public void end() {
        if (!hasEnded) {
            hasEnded = true;
            room.pool().release(bytes);
        }
    }

    /** Whether serving must pause until the client reads some replies. */
    public boolean isFull() {
        return bytes > GUARANTEED_BYTES
                && (bytes > room.connectionBytesMax() || room.pool().free() <= 0);
    }

    /**
     * Closes the connection if it {@link #isFull} and the client has read nothing for 10 seconds.
     */
    public void look(Channel channel, long nowNanos) {
        if (!hasEnded && isFull() && nowNanos - readNanos > TIMEOUT_NANOS) {
            end();
            SlowClients.close(channel);
        }
    }
}
