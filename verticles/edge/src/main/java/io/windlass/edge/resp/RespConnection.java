package io.windlass.edge.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.vertx.core.internal.net.NetSocketInternal;
import io.windlass.base.wire.Sink;
import io.windlass.edge.listener.ClientPort;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.UnreadReplies;
import io.windlass.edge.overload.RequestBacklog;
import io.windlass.edge.overload.Shed;
import io.windlass.kernel.answer.Unavailable;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/**
 * Connects a socket to a {@link RespSession}: parses requests and writes replies. Reading pauses
 * while too many requests are queued. Serving pauses while too many replies are unread, and the
 * connection closes if the client still does not read. Used on the socket's event loop.
 */
final class RespConnection implements RespSession.Line, ClientPort.Client {
    private static final int WAITING_MAX = 10_000;
    private static final int WAITING_BYTES_MAX = 4 << 20;

    /** Most reads of a pipeline end within a request. So little is never refused. */
    private static final int SMALL_BYTES = 4 << 10;

    /** More than one read. Netty reads on from a paused socket only when its client has left. */
    private static final int UNPARSED_BYTES_MAX = 128 << 10;

    private final NetSocketInternal socket;
    private final SharedResp shared;
    private final RespSession session;
    private final RespParser parser;
    private final UnreadReplies unread;
    private final RequestBacklog backlog;
    private final Deque<byte[]> unparsed = new ArrayDeque<>();
    private boolean hasEnded;
    private Optional<String> lastError = Optional.empty();
    private boolean isErrorSent;
    private boolean isParsing;
    private long unparsedBytes;
    private int room;

    RespConnection(NetSocketInternal socket, SharedResp shared, Map<String, RespDesk<?>> desks) {
        this.socket = socket;
        this.shared = shared;
        ConnectionCommands own = new ConnectionCommands(
                shared.callers(),
                new ServerCommands(desks),
                socket.remoteAddress().hostAddress());
        this.unread = new UnreadReplies(shared.replies());
        this.backlog = new RequestBacklog(shared.room());
        this.session = new RespSession(desks, own, shared.meters(), this);
        this.parser = new RespParser(session);
    }

    /** Starts reading; closes with an error unless {@code isAllowed}. */
    void open(boolean isAllowed) {
        socket.messageHandler(this::take);
        socket.exceptionHandler(trouble -> {});
        if (!isAllowed) {
            lastError = Optional.of("ERR max number of clients reached");
            served();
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
        unread.end();
        shared.room().release(room);
        room = 0;
        if (unparsedBytes > 0 && backlog.isExhausted()) {
            // Else clients that time out and retry would fill the memory with input that nobody awaits.
            Shed.COMMANDS.add();
            unparsed.clear();
            unparsedBytes = 0;
        }
        session.end();
    }

    /** Closes if the client has stopped reading its replies, or if its key has ended. */
    @Override
    public void look(long nowNanos) {
        if (session.hasQuit()) {
            quit();
        }
        unread.look(channel(), nowNanos);
    }

    private void take(Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (lastError.isEmpty() && unparsedBytes > UNPARSED_BYTES_MAX && backlog.isTight()) {
            Shed.COMMANDS.add();
            lastError = Optional.of("TRYAGAIN no memory left for waiting requests");
        }
        if (!hasEnded && lastError.isEmpty()) {
            unparsedBytes += bytes.readableBytes();
            unparsed.add(ByteBufUtil.getBytes(bytes));
        }
        bytes.release();
        served();
    }

    /** Parses and serves as much input as there is room for, and reads more only after that. */
    @Override
    public void served() {
        if (isParsing) {
            return;
        }
        isParsing = true;
        try {
            while (!unparsed.isEmpty() && hasRoom()) {
                parseNext();
                adjustReservation();
                session.serve();
                adjustReservation();
            }
        } catch (RespParser.BrokenException e) {
            discardInput("ERR Protocol error: " + e.getMessage());
        } catch (RuntimeException | Error exception) {
            InternalErrors.RESP.add(exception);
            discardInput(RespErrors.of(Unavailable.FAILED));
        }
        isParsing = false;
        if (lastError.isPresent() && !isErrorSent && unparsed.isEmpty() && session.isIdle()) {
            isErrorSent = true;
            end(lastError.get());
        }
        boolean isReading = hasRoom();
        if (!hasEnded && isReading != channel().config().isAutoRead()) {
            // A paused socket of Vert.x would go on buffering, and report a close before those bytes.
            channel().config().setAutoRead(isReading);
        }
    }

    private boolean hasRoom() {
        backlog.set(unparsedBytes + session.waitingMemory());
        return session.waiting() == 0
                || (session.waiting() <= WAITING_MAX
                        && session.waitingBytes() <= WAITING_BYTES_MAX
                        && !backlog.isTight());
    }

    /** Parsed requests take ten times their bytes, so a node that is short of memory parses a few at a time. */
    private void parseNext() throws RespParser.BrokenException {
        byte[] next = unparsed.remove();
        if (next.length > SMALL_BYTES && backlog.isTight()) {
            unparsed.addFirst(Arrays.copyOfRange(next, SMALL_BYTES, next.length));
            next = Arrays.copyOf(next, SMALL_BYTES);
        }
        unparsedBytes -= next.length;
        parser.feed(next);
    }

    /** Requests that came before the broken one still run, and get their replies before the error. */
    private void discardInput(String why) {
        unparsed.clear();
        unparsedBytes = 0;
        lastError = Optional.of(why);
        session.serve();
    }

    private Channel channel() {
        return socket.channelHandlerContext().channel();
    }

    /** Adjusts the memory reservation to the partial request and the open transaction. */
    private void adjustReservation() throws RespParser.BrokenException {
        int more = hasEnded ? 0 : parser.heldBytes() + session.transactionBytes() - room;
        if (more > 0 && room + more <= SMALL_BYTES) {
            shared.room().acquire(more);
        } else if (more > 0 && !shared.room().tryAcquire(more)) {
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
    }

    @Override
    public boolean isFull() {
        return !hasEnded && unread.isFull();
    }

    private void read(int bytes) {
        boolean wasFull = unread.isFull();
        unread.read(bytes, System.nanoTime());
        if (wasFull && !hasEnded && !unread.isFull()) {
            session.serve();
        }
    }

    /** Ends the connection once earlier replies are written. */
    @Override
    public void quit() {
        socket.close();
    }
}
