package io.windlass.edge.cluster;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.net.NetSocketInternal;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A socket between two nodes. Any thread may queue frames; the socket's event loop writes them,
 * with one wake-up for all queued frames.
 */
final class PeerSocket implements FrameReader.Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(PeerSocket.class);

    /** Adaptive sizing reads large frames in few calls without wasting memory on small ones. */
    private static final AdaptiveRecvByteBufAllocator READS = new AdaptiveRecvByteBufAllocator(2_048, 65_536, 524_288);

    private final NetSocketInternal socket;
    private final ChannelHandlerContext context;
    private final Context loop = Vertx.currentContext();
    private final End end;
    private final long waitingBytesMax;
    private final FrameReader reader = new FrameReader(PeerHello.BYTES_MAX, this);
    private final PeerFrameWriter writer;
    private final Queue<Frame> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicBoolean isAwake = new AtomicBoolean();
    private volatile boolean isClosed;
    private int silentTurns;

    /** Receives the socket's frames and its close event. */
    interface End {
        /** Receives a frame; the payload belongs to the receiver. */
        void frame(FrameKind kind, long number, byte[] payload);

        /** Called once when the socket closes; later sends are dropped. */
        void closed(String why);
    }

    PeerSocket(NetSocketInternal socket, long waitingBytesMax, End end) {
        this.socket = socket;
        this.context = socket.channelHandlerContext();
        this.waitingBytesMax = waitingBytesMax;
        this.end = end;
        this.writer = new PeerFrameWriter(context, this::onRoom);
    }

    /** Begins to read. */
    void open() {
        context.channel().config().setRecvByteBufAllocator(READS);
        socket.messageHandler(this::take);
        socket.exceptionHandler(trouble -> close(Reasons.of(trouble)));
        socket.closeHandler(gone -> close(Reasons.CLOSED));
    }

    /** Any thread. */
    boolean isClosed() {
        return isClosed;
    }

    /** Raises the payload limit after a successful handshake. */
    void trust(int payloadBytesMax) {
        reader.allow(payloadBytesMax);
    }

    /**
     * Queues a frame; returns false if the socket is closed or the queue is full. Concurrent
     * senders may exceed the limit by one frame each. Any thread.
     */
    boolean send(Frame frame) {
        if (isClosed || waitingBytes.get() >= waitingBytesMax) {
            return false;
        }
        waitingBytes.addAndGet(frame.bytes());
        waiting.add(frame);
        wake();
        return true;
    }

    /** Sends a small frame ahead of the queue. */
    void sendFirst(Frame frame) {
        if (!isClosed) {
            writer.write(frame);
            writer.flush();
        }
    }

    /** Counts a tick and returns the number of ticks since data last arrived. */
    int turn() {
        silentTurns++;
        return silentTurns;
    }

    /** Sends a last frame and closes. */
    void end(Frame last, String why) {
        sendFirst(last);
        close(why);
    }

    /** Schedules {@code task} on the socket's event loop. Any thread. */
    void execute(Runnable task) {
        loop.runOnContext(nothing -> task.run());
    }

    /** Closes the socket and drops queued frames; data already written is still sent. */
    void close(String why) {
        if (!isClosed) {
            isClosed = true;
            reader.end();
            waiting.clear();
            socket.close();
            end.closed(why);
        }
    }

    @Override
    public void frame(FrameKind kind, long number, byte[] payload) {
        end.frame(kind, number, payload);
    }

    @Override
    public void broken(String why) {
        close("the bytes are wrong: " + why);
    }

    private void take(Object message) {
        try {
            if (!isClosed && message instanceof ByteBuf bytes) {
                silentTurns = 0;
                reader.feed(bytes);
            }
        } catch (RuntimeException bug) {
            LOG.error("a frame could not be served", bug);
            close("this node has failed: " + bug);
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void onRoom() {
        if (!waiting.isEmpty()) {
            wake();
        }
    }

    private void wake() {
        if (isAwake.compareAndSet(false, true)) {
            execute(this::drain);
        }
    }

    private void drain() {
        isAwake.set(false);
        while (!isClosed && writer.hasRoom()) {
            Frame frame = waiting.poll();
            if (frame == null) {
                break;
            }
            waitingBytes.addAndGet(-frame.bytes());
            writer.write(frame);
        }
        writer.flush();
    }
}
