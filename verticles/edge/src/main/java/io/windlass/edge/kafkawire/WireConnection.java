package io.windlass.edge.kafkawire;

import io.netty.buffer.ByteBuf;
import io.vertx.core.internal.net.NetSocketInternal;
import io.windlass.edge.listener.ClientPort;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.SlowClients;
import io.windlass.edge.listener.UnreadReplies;
import io.windlass.edge.overload.RequestBacklog;
import io.windlass.edge.overload.Shed;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One socket. It is not read while its {@link CallQueue} is full, or while the client does not read
 * its answers. Used on the socket's event loop.
 */
final class WireConnection implements ClientPort.Client {
    private static final Logger LOG = LoggerFactory.getLogger(WireConnection.class);

    /** The seconds for which an incomplete request may make no progress. */
    private static final int STILL_LOOKS = 30;

    private final NetSocketInternal socket;
    private final SharedWire shared;
    private final WireApis apis;
    private final WireSession session;
    private final FrameBuffer frames = new FrameBuffer();
    private final UnreadReplies unread;
    private final CallQueue calls;
    private final RequestBacklog backlog;
    private boolean isPaused;
    private int room;
    private int seenBytes;
    private int stillLooks;

    WireConnection(NetSocketInternal socket, SharedWire shared, WireApis apis) {
        this.socket = socket;
        this.shared = shared;
        this.apis = apis;
        this.calls = new CallQueue(this::serve);
        this.backlog = new RequestBacklog(shared.room());
        this.unread = new UnreadReplies(shared.replies());
        this.session = new WireSession(
                shared.callers(),
                socket.localAddress().hostAddress(),
                socket.localAddress().port(),
                socket.remoteAddress().hostAddress(),
                socket.isSsl());
    }

    /** Begins to read. */
    void open(boolean isAllowed) {
        if (!isAllowed) {
            socket.close();
            return;
        }
        socket.messageHandler(this::take);
        apis.startSweeps();
        socket.exceptionHandler(trouble -> {});
    }

    /** Closes the connection even if the client waits for messages; it will fetch again. */
    void leave() {
        socket.close();
    }

    @Override
    public void closed() {
        session.closed();
        unread.end();
        shared.room().release(room);
        room = 0;
        flow();
    }

    /**
     * Closes the connection if the client stops reading responses or stalls within a request, to
     * free its memory for others. Called once a second.
     */
    @Override
    public void look(long nowNanos) {
        unread.look(socket.channelHandlerContext().channel(), nowNanos);
        if (session.leases().isOverdue()) {
            SlowClients.close(socket.channelHandlerContext().channel());
        }
        boolean isStill = frames.count() > 0 && frames.count() == seenBytes && !isPaused;
        stillLooks = isStill ? stillLooks + 1 : 0;
        seenBytes = frames.count();
        if (stillLooks >= STILL_LOOKS || session.hasEnded()) {
            socket.close();
        }
    }

    private void take(Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (!session.isClosed() && bytes.isReadable()) {
                Optional<ByteBuffer> frame = frames.take(bytes);
                if (frame.isPresent() && session.takeRawToken()) {
                    logIn(frame.get());
                } else if (frame.isPresent()) {
                    enqueue(frame.get());
                } else {
                    keepRoom();
                }
            }
            flow();
        } catch (ApiException | SchemaException e) {
            LOG.debug("disconnected a Kafka client: {}", e.getMessage());
            socket.close();
        } catch (RuntimeException | Error exception) {
            InternalErrors.QUEUE.add(exception);
            socket.close();
        } finally {
            bytes.release();
        }
    }

    /** Reserves the memory that the incomplete request needs. */
    private void keepRoom() {
        int more = frames.heldBytes() - room;
        if (more > 0) {
            if (!shared.room().tryAcquire(more)) {
                Shed.BODIES.add();
                throw Errors.INVALID_REQUEST.exception("too many large requests at a time");
            }
            room += more;
        }
    }

    /** Answers a bare SASL token with an empty one; the protocol has no error but a close. */
    private void logIn(ByteBuffer token) {
        shared.room().release(room);
        room = 0;
        if (SaslApis.authenticate(session, Utils.toArray(token))) {
            send(List.of(ByteBuffer.allocate(0)));
        } else {
            socket.close();
        }
    }

    /** Queues a request, which keeps its memory until it is answered. */
    private void enqueue(ByteBuffer frame) {
        int held = room;
        WireCall call = apis.read(session, frame, answer -> {
            shared.room().release(held);
            send(answer);
            calls.answered();
            flow();
        });
        room = 0;
        calls.add(call, frame.capacity(), held);
    }

    /** A producer with {@code acks=0} may close before its last batches are served. */
    private void serve(List<WireCall> next) {
        if (session.hasEnded() || (session.isClosed() && next.stream().allMatch(WireCall::expectsAnswer))) {
            next.forEach(WireCall::end);
        } else {
            apis.serve(next);
        }
    }

    private void send(List<ByteBuffer> pieces) {
        Runnable release = session.leases().answered();
        if (pieces.isEmpty() || session.isClosed() || session.hasEnded()) {
            release.run();
            return;
        }
        int count = pieces.stream().mapToInt(ByteBuffer::remaining).sum();
        unread.add(count, System.nanoTime());
        ByteBuf all = PiecedResponse.frame(
                pieces, count, socket.channelHandlerContext().alloc());
        socket.writeMessage(all).onComplete(sent -> {
            release.run();
            unread.read(count, System.nanoTime());
            flow();
        });
    }

    private void flow() {
        if (!session.isClosed() && session.hasEnded()) {
            socket.close();
        }
        calls.serve(() -> session.isClosed() || !unread.isFull());
        backlog.set(calls.unchargedBytes());
        boolean isFull = calls.isFull() || (!calls.isIdle() && backlog.isTight()) || unread.isFull();
        if (isFull && !isPaused) {
            isPaused = true;
            setReading(false);
        } else if (!isFull && isPaused && !session.isClosed()) {
            isPaused = false;
            setReading(true);
        }
    }

    /** A paused socket of Vert.x would go on buffering, and report a close before those bytes. */
    private void setReading(boolean isReading) {
        socket.channelHandlerContext().channel().config().setAutoRead(isReading);
    }
}
