package io.windlass.edge.http.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;

/** Tells a slow client from one that has stopped reading. Used on the connection's loop. */
final class OutputProgress {
    private long place;
    private long readNanos;

    /** The time for which the client has not taken a byte that waits for it, as far as earlier calls have seen. */
    long stalledNanos(Channel channel, long nowNanos) {
        ChannelOutboundBuffer unread = channel.unsafe().outboundBuffer();
        Object first = unread == null ? null : unread.current();
        long now = first == null ? 0 : System.identityHashCode(first) + unread.currentProgress();
        if (now == 0 || now != place) {
            place = now;
            readNanos = nowNanos;
        }
        return nowNanos - readNanos;
    }
}
