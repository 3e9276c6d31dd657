package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.internal.net.NetSocketInternal;
import io.windlass.edge.listener.ClientPort;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.UnreadReplies;
import java.time.Duration;

/**
 * Connects a socket to a {@link Session}: splits input into frames, writes replies and enforces
 * timeouts.
 *
 * <p>Reading pauses while the client has too many unread replies. After the session ends, input is
 * discarded until the client disconnects, because closing a socket with unread input can lose the
 * ERROR frame. Used on the socket's event loop.
 */
final class Connection implements Session.Line, ClientPort.Client {
    private static final int BYTES_PER_SECOND_MIN = 1_024;
    private static final Duration LINGER = Duration.ofSeconds(2);

    /** The grace period for requests that were in transit when GO_AWAY was sent. */
    private static final Duration GRACE_PERIOD = Duration.ofMillis(200);

    /** Adaptive sizing reads large frames in few calls without wasting memory on small ones. */
    private static final AdaptiveRecvByteBufAllocator READS = new AdaptiveRecvByteBufAllocator(2_048, 65_536, 524_288);

    private final NetSocketInternal socket;
    private final BinaryTimes times;
    private final SharedBinary shared;
    private final Session session;
    private final FrameSplitter splitter;
    private final UnreadReplies unread;
    private boolean hasEnded;
    private boolean isClosed;
    private boolean isFull;
    private long idleSinceNanos;
    private long frameSinceNanos;
    private long frameBytes;
    private int room;

    Connection(NetSocketInternal socket, SharedBinary shared, Session.Desks desks, BinarySettings settings) {
        this.socket = socket;
        this.times = settings.times();
        this.shared = shared;
        this.session = new Session(this, shared, desks, settings.credit());
        this.unread = new UnreadReplies(shared.replies());
        this.splitter = new FrameSplitter(BinarySettings.PAYLOAD_BYTES_MAX, session);
    }

    /** Starts reading; ends with TOO_MANY_CONNECTIONS unless {@code isAllowed}. */
    void open(boolean isAllowed) {
        idleSinceNanos = System.nanoTime();
        channel().config().setRecvByteBufAllocator(READS);
        socket.messageHandler(this::take);
        socket.exceptionHandler(trouble -> {});
        if (!isAllowed) {
            end(new Breach(ProtocolError.TOO_MANY_CONNECTIONS, "close another connection"));
        }
    }

    @Override
    public boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public void closed() {
        hasEnded = true;
        isClosed = true;
        unread.end();
        splitter.end();
        adjustReservation();
    }

    private void take(Object message) {
        try {
            if (!hasEnded && message instanceof ByteBuf bytes) {
                take(bytes);
            }
        } catch (RuntimeException | Error exception) {
            InternalErrors.BINARY.add(exception);
            end(new Breach(ProtocolError.FAILED, "internal error: retry with the same ids"));
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void take(ByteBuf bytes) {
        long nowNanos = System.nanoTime();
        idleSinceNanos = nowNanos;
        boolean hasBegun = splitter.heldBytes() > 0;
        int count = bytes.readableBytes();
        long framesBefore = splitter.frames();
        splitter.feed(bytes);
        adjustReservation();
        if (!hasBegun || splitter.frames() > framesBefore) {
            frameSinceNanos = nowNanos;
            frameBytes = 0;
        } else {
            frameBytes += count;
        }
    }

    /** Adjusts the memory reservation to the size of the partial frame. */
    private void adjustReservation() {
        int more = splitter.heldBytes() - room;
        if (more > 0 && !shared.room().tryAcquire(more)) {
            end(new Breach(ProtocolError.NO_ROOM, "no memory left for incomplete frames: try again later"));
            return;
        }
        if (more < 0) {
            shared.room().release(-more);
        }
        room += more;
    }

    @Override
    public void send(ByteBuf frames) {
        if (hasEnded) {
            frames.release();
            return;
        }
        int bytes = frames.capacity();
        unread.add(bytes, System.nanoTime());
        socket.writeMessage(frames).onComplete(sent -> read(bytes));
        if (!isFull && unread.isFull()) {
            isFull = true;
            idleSinceNanos = System.nanoTime();
            socket.pause();
        }
    }

    /** Called when a write completes; resumes reading once the backlog is below the limit. */
    private void read(int bytes) {
        unread.read(bytes, System.nanoTime());
        if (isFull && !unread.isFull()) {
            isFull = false;
            idleSinceNanos = System.nanoTime();
            socket.resume();
        }
    }

    @Override
    public void end(Breach why) {
        if (hasEnded) {
            return;
        }
        ByteBuf error = PooledByteBufAllocator.DEFAULT.directBuffer();
        FrameWriter.write(error, why, 0, 0);
        shared.meters().ended(why.error());
        hasEnded = true;
        splitter.end();
        adjustReservation();
        idleSinceNanos = System.nanoTime();
        socket.writeMessage(error).onComplete(written -> endOutput());
        socket.resume();
    }

    @Override
    public void end() {
        hasEnded = true;
        splitter.end();
        adjustReservation();
        socket.close();
    }

    private void endOutput() {
        if (!socket.isSsl() && channel() instanceof DuplexChannel duplex) {
            duplex.shutdownOutput().addListener(done -> idleSinceNanos = System.nanoTime());
        } else {
            socket.close();
        }
    }

    /** Sends the partition leaders if the client subscribed to them and they have changed. */
    void tell(Moved leaders) {
        if (!hasEnded) {
            session.tell(leaders);
        }
    }

    /** Announces shutdown in {@code millis}; closes at once if the handshake is incomplete. */
    void goAway(long millis) {
        if (hasEnded || !session.isGreeted()) {
            end();
            return;
        }
        idleSinceNanos = System.nanoTime();
        ByteBuf frame = PooledByteBufAllocator.DEFAULT.directBuffer();
        FrameWriter.write(frame, new GoAway(millis), 0, 0);
        send(frame);
    }

    /**
     * Ends the connection once all requests are answered and the grace period has passed quietly.
     */
    void leave(long nowNanos) {
        boolean isIdle = nowNanos - idleSinceNanos > GRACE_PERIOD.toNanos();
        if (!hasEnded && isIdle && session.inFlight() == 0 && !isFull) {
            hasEnded = true;
            splitter.end();
            adjustReservation();
            idleSinceNanos = nowNanos;
            endOutput();
        }
    }

    @Override
    public void look(long nowNanos) {
        session.ended().ifPresent(this::end);
        long idleNanos = nowNanos - idleSinceNanos;
        if (hasEnded) {
            if (!isClosed && idleNanos > LINGER.toNanos()) {
                // A close through Vert.x would wait until the client has read everything.
                channel().unsafe().close(channel().voidPromise());
            }
        } else if (isFull) {
            unread.look(channel(), nowNanos);
        } else if (!session.isGreeted()) {
            endAfter(times.hello(), idleNanos, "HELLO did not arrive in time");
        } else if (splitter.heldBytes() > 0) {
            Duration rate = Duration.ofSeconds(frameBytes / BYTES_PER_SECOND_MIN);
            long waited = nowNanos - frameSinceNanos;
            endAfter(times.frame().plus(rate), waited, "the frame did not arrive in time");
        } else if (session.inFlight() == 0) {
            endAfter(times.idle(), idleNanos, "the connection was idle for too long");
        }
    }

    private void endAfter(Duration limit, long waited, String why) {
        if (waited > limit.toNanos()) {
            end(new Breach(ProtocolError.TIMED_OUT, why));
        }
    }

    @Override
    public String address() {
        return socket.remoteAddress().hostAddress();
    }

    private Channel channel() {
        return socket.channelHandlerContext().channel();
    }
}
