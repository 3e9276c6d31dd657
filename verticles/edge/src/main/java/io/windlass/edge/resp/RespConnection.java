package io.windlass.edge.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.vertx.core.internal.net.NetSocketInternal;
import io.windlass.base.wire.Sink;
import io.windlass.edge.listener.ClientPort;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.UnreadReplies;
import io.windlass.kernel.answer.Unavailable;
import java.util.Map;

/**
 * Connects a socket to a {@link RespSession}: parses requests and writes replies. Reading pauses
 * while too many requests are queued. Serving pauses while too many replies are unread, and the
 * connection closes if the client still does not read. Used on the socket's event loop.
 */
final class RespConnection implements RespSession.Line, ClientPort.Client {
    private static final int WAITING_MAX = 10_000;
    private static final int WAITING_BYTES_MAX = 4 << 20;

    private final NetSocketInternal socket;
    private final SharedResp shared;
    private final RespSession session;
    private final RespParser parser;
    private final UnreadReplies unread;
    private boolean hasEnded;
    private boolean isPaused;
    private int room;

    RespConnection(NetSocketInternal socket, SharedResp shared, Map<String, RespDesk<?>> desks) {
        this.socket = socket;
        this.shared = shared;
        ConnectionCommands own = new ConnectionCommands(
                shared.callers(),
                new ServerCommands(desks),
                socket.remoteAddress().hostAddress());
        this.unread = new UnreadReplies(shared.replies());
        this.session = new RespSession(desks, own, shared.meters(), this);
        this.parser = new RespParser(session);
    }

    /** Starts reading; closes with an error unless {@code isAllowed}. */
    void open(boolean isAllowed) {
        socket.messageHandler(this::take);
        socket.exceptionHandler(trouble -> {});
        if (!isAllowed) {
            end("ERR max number of clients reached");
        }
    }

    /** Sends the error {@code why} and closes. */
    void end(String why) {
        Sink error = new Sink(RespWriter.USUAL_BYTES);
        new RespWriter(error, RespWriter.RESP2).error(why);
        send(RespReplies.buffer(error));
        quit();
    }

    /** Closes if all requests have been answered. */
    void leave() {
        if (session.isIdle()) {
            quit();
        }
    }

    @Override
    public void closed() {
        hasEnded = true;
        session.end();
        unread.end();
        shared.room().release(room);
        room = 0;
    }

    /** Closes if the client has stopped reading its replies, or if its key has ended. */
    @Override
    public void look(long nowNanos) {
        if (session.hasQuit()) {
            quit();
        }
        unread.look(socket.channelHandlerContext().channel(), nowNanos);
    }

    private void take(Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (!hasEnded) {
                parser.feed(ByteBufUtil.getBytes(bytes));
                adjustReservation();
                session.serve();
                adjustReservation();
                applyBackPressure();
            }
        } catch (RespParser.BrokenException e) {
            end("ERR Protocol error: " + e.getMessage());
        } catch (RuntimeException | Error exception) {
            InternalErrors.RESP.add(exception);
            end(RespErrors.of(Unavailable.FAILED));
        } finally {
            bytes.release();
        }
    }

    /** Adjusts the memory reservation to the partial request and the open transaction. */
    private void adjustReservation() throws RespParser.BrokenException {
        int more = parser.heldBytes() + session.transactionBytes() - room;
        if (more > 0 && !shared.room().tryAcquire(more)) {
            throw new RespParser.BrokenException("no memory left for incomplete requests: try again later");
        }
        if (more < 0) {
            shared.room().release(-more);
        }
        room += more;
    }

    @Override
    public void send(ByteBuf replies) {
        if (hasEnded) {
            replies.release();
            return;
        }
        int bytes = replies.capacity();
        unread.add(bytes, System.nanoTime());
        socket.writeMessage(replies).onComplete(sent -> read(bytes));
        applyBackPressure();
    }

    @Override
    public boolean isFull() {
        return unread.isFull();
    }

    private void read(int bytes) {
        boolean wasFull = unread.isFull();
        unread.read(bytes, System.nanoTime());
        if (wasFull && !hasEnded && !unread.isFull()) {
            session.serve();
            applyBackPressure();
        }
    }

    private void applyBackPressure() {
        boolean isFull = session.waiting() > WAITING_MAX || session.waitingBytes() > WAITING_BYTES_MAX;
        if (isFull && !isPaused) {
            isPaused = true;
            socket.pause();
        } else if (!isFull && isPaused) {
            // Clear the flag first: resume() delivers buffered input, which may pause again.
            isPaused = false;
            socket.resume();
        }
    }

    /** Ends the connection once earlier replies are written. */
    @Override
    public void quit() {
        socket.close();
    }
}
