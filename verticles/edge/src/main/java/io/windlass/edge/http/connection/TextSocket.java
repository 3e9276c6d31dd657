package io.windlass.edge.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.WebSocketFrameEncoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A WebSocket (RFC 6455) with text messages, pings and back-pressure.
 *
 * <p>Outgoing messages bypass Vert.x: their frames are batched in one buffer, at a tenth of the
 * cost of separate writes.
 */
public final class TextSocket implements PushConnection {
    /** FIN and the opcodes of a frame (section 5.2). */
    private static final int FINAL = 0x80;

    private static final int TEXT = 1;
    private static final int CONTINUATION = 0;
    private static final int SHORT_MAX = 125;
    private static final int LENGTH_16 = 126;

    /** Longer messages are fragmented, since many clients refuse a frame above 64 KiB. */
    private static final int FRAME_BYTES_MAX = 0xFFFF;

    private static final int USUAL_BYTES = 1_024;

    /** The frames that a client may send while it is behind, so that its pings are still answered. */
    private static final int FRAMES_BEHIND_MAX = 16;

    private final ServerWebSocket socket;
    private final ChannelHandlerContext bytes;
    private final int queueBytes;
    private Buffer incoming = Buffer.buffer(0);
    private ByteBuf waiting = Unpooled.EMPTY_BUFFER;
    private Runnable onDrain = () -> {};
    private long unwritten;
    private int framesBehind;
    private Runnable onFlood = () -> {};
    private final OutputProgress progress = new OutputProgress();
    private boolean isBehind;
    private boolean isClosed;
    private Predicate<byte[]> interceptor = message -> false;

    /** The close codes (section 7.4.1). */
    public enum CloseCode {
        GOING_AWAY(1001),
        BINARY(1003),
        NOT_UTF8(1007),
        POLICY(1008),
        TOO_LARGE(1009),
        INTERNAL_ERROR(1011),
        RESTART(1012);

        private final short number;

        CloseCode(int number) {
            this.number = (short) number;
        }
    }

    /** Wraps an open WebSocket, which is full while more than {@code queueBytes} are unwritten. */
    TextSocket(ServerWebSocket socket, Channel channel, int queueBytes) {
        this.socket = socket;
        // Writes from this context skip the frame encoder but still pass through TLS.
        this.bytes = channel.pipeline().context(WebSocketFrameEncoder.class);
        this.queueBytes = queueBytes;
    }

    @Override
    public void begin(Runnable whenDrained, Runnable onClose) {
        onDrain = whenDrained;
        socket.exceptionHandler(trouble -> {});
        socket.closeHandler(gone -> {
            isClosed = true;
            waiting.release();
            waiting = Unpooled.EMPTY_BUFFER;
            onClose.run();
        });
    }

    /**
     * Passes each text message on; a binary one or one above {@code bytesMax} closes the socket.
     */
    public void read(int bytesMax, Consumer<byte[]> onMessage) {
        Consumer<byte[]> unlessTaken = message -> {
            if (!interceptor.test(message)) {
                onMessage.accept(message);
            }
        };
        socket.frameHandler(frame -> read(frame, bytesMax, unlessTaken));
    }

    /** Shows each message to {@code taker} first; one that it takes is not passed on. */
    void intercept(Predicate<byte[]> taker) {
        interceptor = taker;
    }

    private void read(WebSocketFrame frame, int bytesMax, Consumer<byte[]> onMessage) {
        if (isBehind && ++framesBehind == FRAMES_BEHIND_MAX) {
            onFlood.run();
        }
        if (isClosed || !(frame.isText() || frame.isBinary() || frame.isContinuation())) {
            return;
        }
        Buffer data = frame.binaryData();
        if (frame.isBinary()) {
            close(CloseCode.BINARY, "send text");
        } else if (incoming.length() + data.length() > bytesMax) {
            close(CloseCode.TOO_LARGE, "a message may have " + bytesMax + " bytes");
        } else if (!frame.isFinal()) {
            incoming.appendBuffer(data);
        } else if (incoming.length() == 0) {
            onMessage.accept(data.getBytes());
        } else {
            byte[] whole = incoming.appendBuffer(data).getBytes();
            incoming = Buffer.buffer(0);
            onMessage.accept(whole);
        }
    }

    /** The address of the client. */
    String address() {
        return socket.remoteAddress().hostAddress();
    }

    /** Stops reading. */
    public void pause() {
        socket.pause();
    }

    /** Reads again. */
    public void resume() {
        socket.resume();
    }

    @Override
    public void send(byte[] head, byte[] tail) {
        if (isClosed) {
            return;
        }
        if (waiting.capacity() == 0) {
            waiting = bytes.alloc().buffer(USUAL_BYTES);
        }
        if (head.length + tail.length <= FRAME_BYTES_MAX) {
            header(FINAL | TEXT, head.length + tail.length).writeBytes(head).writeBytes(tail);
            return;
        }
        ByteBuf rest = Unpooled.wrappedBuffer(head, tail);
        for (int opcode = TEXT; rest.isReadable(); opcode = CONTINUATION) {
            int length = Math.min(FRAME_BYTES_MAX, rest.readableBytes());
            header(length == rest.readableBytes() ? FINAL | opcode : opcode, length)
                    .writeBytes(rest, length);
        }
        rest.release();
    }

    private ByteBuf header(int first, int length) {
        waiting.writeByte(first);
        return length <= SHORT_MAX
                ? waiting.writeByte(length)
                : waiting.writeByte(LENGTH_16).writeShort(length);
    }

    @Override
    public void flush() {
        ByteBuf frames = waiting;
        waiting = Unpooled.EMPTY_BUFFER;
        int length = frames.readableBytes();
        if (isClosed || length == 0) {
            frames.release();
            return;
        }
        ChannelFuture write = bytes.writeAndFlush(frames);
        if (!write.isDone()) {
            unwritten += length;
            isBehind |= unwritten > queueBytes;
            write.addListener(done -> written(length));
        }
    }

    private void written(int length) {
        unwritten -= length;
        if (isBehind && unwritten <= queueBytes / 2) {
            isBehind = false;
            framesBehind = 0;
            onDrain.run();
        }
    }

    @Override
    public boolean isFull() {
        return isBehind || isClosed;
    }

    /** Whether the client goes on sending although it does not read. */
    public boolean isFlooded() {
        return framesBehind >= FRAMES_BEHIND_MAX;
    }

    public void whenFlooded(Runnable action) {
        onFlood = action;
    }

    /** See {@link OutputProgress}. */
    public long stalledNanos(long nowNanos) {
        return progress.stalledNanos(bytes.channel(), nowNanos);
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** A web page cannot send pings, so the server does; browsers answer automatically. */
    void ping() {
        if (!isFull() && !socket.isClosed()) {
            socket.writePing(Buffer.buffer());
        }
    }

    @Override
    public void fail() {
        close(CloseCode.INTERNAL_ERROR, "internal error");
    }

    @Override
    public void sendAway() {
        close(CloseCode.RESTART, "the node stops: come back in " + RECONNECT_SECONDS + " s");
    }

    /** Starts the closing handshake. */
    public void close(CloseCode code, String reason) {
        isClosed = true;
        socket.close(code.number, reason);
    }

    /** Closes the channel directly, because a handshake would queue behind unread data. */
    public void abort(CloseCode code, String reason) {
        close(code, reason);
        bytes.channel().unsafe().close(bytes.channel().voidPromise());
    }
}
