package io.windlass.edge.node.signals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.WebSocketFrameEncoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.WebSocketFrame;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.signal.Conversation;
import io.windlass.kernel.signal.OpenDesk;
import io.windlass.kernel.signal.SharedMessage;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * A WebSocket (RFC 6455) with JSON text messages in both directions.
 *
 * <p>Outgoing messages bypass Vert.x: their frames are batched in one buffer, at a tenth of the
 * cost of separate writes, and only one buffer is in flight at a time.
 *
 * <p>Close codes: 1003 a binary message, 1008 too many invalid messages, 1009 a message that is too
 * large, 1011 an error of the node, 1012 the node stops.
 */
public final class LiveSocket implements LiveConnection {
    private static final short BINARY = 1003;
    private static final short TOO_MANY_MISTAKES = 1008;
    private static final short TOO_LARGE = 1009;
    private static final short INTERNAL_ERROR = 1011;
    private static final short RESTART = 1012;
    private static final int MISTAKES_MAX = 100;
    private static final int USUAL_BYTES = 1_024;

    /** FIN and the opcode of a text frame (RFC 6455, section 5.2). */
    private static final int TEXT = 0x81;

    private static final int SHORT_MAX = 125;
    private static final int LENGTH_16 = 126;
    private static final int LENGTH_64 = 127;
    private static final int MAX_16 = 0xFFFF;

    private final ServerWebSocket socket;
    private final ChannelHandlerContext bytes;
    private final OpenDesk desk;
    private final int messageBytesMax;
    private Buffer message = Buffer.buffer(0);
    private ByteBuf waiting = Unpooled.EMPTY_BUFFER;
    private Optional<Conversation> conversation = Optional.empty();
    private boolean isWriting;
    private boolean isClosed;
    private int mistakes;

    /**
     * Wraps an open WebSocket.
     *
     * @param channel its underlying Netty channel
     * @param desk woken after each message
     */
    public LiveSocket(Channel channel, ServerWebSocket socket, OpenDesk desk, int messageBytesMax) {
        this.socket = socket;
        // Writes from this context skip the frame encoder but still pass through TLS.
        this.bytes = channel.pipeline().context(WebSocketFrameEncoder.class);
        this.desk = desk;
        this.messageBytesMax = messageBytesMax;
    }

    @Override
    public void begin(Conversation newConversation) {
        conversation = Optional.of(newConversation);
        socket.frameHandler(this::frame);
        socket.exceptionHandler(trouble -> {});
        socket.closeHandler(gone -> closed());
    }

    @Override
    public boolean isReady() {
        return !isWriting && !isClosed;
    }

    @Override
    public void send(Document document) {
        byte[] text = LiveText.of(document);
        frame(text.length).writeBytes(text);
    }

    @Override
    public void send(SharedMessage shared, String name, long tenths) {
        byte[] head = LiveText.head(shared, name);
        byte[] tail = LiveText.tail(tenths);
        frame(head.length + tail.length).writeBytes(head).writeBytes(tail);
    }

    @Override
    public void flush() {
        ByteBuf frames = waiting;
        waiting = Unpooled.EMPTY_BUFFER;
        if (isClosed) {
            frames.release();
            return;
        }
        isWriting = true;
        LiveMeters.WRITES.increment();
        ChannelFuture written = bytes.writeAndFlush(frames);
        if (written.isDone()) {
            isWriting = false;
        } else {
            written.addListener(done -> taken());
        }
    }

    @Override
    public void sendAway(int seconds) {
        close(RESTART, "the node stops: come back in " + seconds + " s");
    }

    private void taken() {
        isWriting = false;
        conversation.ifPresent(Conversation::ready);
        desk.wake();
    }

    private ByteBuf frame(int length) {
        LiveMeters.MESSAGES.increment();
        if (waiting.capacity() == 0) {
            waiting = bytes.alloc().buffer(USUAL_BYTES);
        }
        waiting.writeByte(TEXT);
        if (length <= SHORT_MAX) {
            waiting.writeByte(length);
        } else if (length <= MAX_16) {
            waiting.writeByte(LENGTH_16).writeShort(length);
        } else {
            waiting.writeByte(LENGTH_64).writeLong(length);
        }
        return waiting;
    }

    private void frame(WebSocketFrame frame) {
        if (isClosed || !(frame.isText() || frame.isBinary() || frame.isContinuation())) {
            return;
        }
        Buffer data = frame.binaryData();
        if (frame.isBinary()) {
            close(BINARY, "send text");
        } else if (message.length() + data.length() > messageBytesMax) {
            close(TOO_LARGE, "a message may have " + messageBytesMax + " bytes");
        } else if (frame.isFinal() && message.length() == 0) {
            hear(data.getBytes());
        } else {
            message.appendBuffer(data);
            if (frame.isFinal()) {
                byte[] whole = message.getBytes();
                message = Buffer.buffer(0);
                hear(whole);
            }
        }
    }

    private void hear(byte[] text) {
        try {
            Read<Map<String, Object>> read = JsonReader.read(text);
            Optional<Malformed> mistake =
                    read instanceof Read.Good<Map<String, Object>> good
                            ? conversation.orElseThrow().hear(good.value(), desk.nowNanos())
                            : Optional.of(((Read.Bad<Map<String, Object>>) read).why());
            mistake.ifPresent(this::refuse);
            desk.wake();
        } catch (RuntimeException | Error exception) {
            InternalErrors.HTTP.add(exception);
            close(INTERNAL_ERROR, "internal error");
        }
    }

    private void refuse(Malformed mistake) {
        mistakes++;
        if (mistakes > MISTAKES_MAX) {
            close(TOO_MANY_MISTAKES, mistake.code());
            return;
        }
        Document error =
                out -> {
                    out.text("op", "error");
                    out.text("code", mistake.code());
                    out.text("field", mistake.field());
                    out.text("detail", mistake.detail());
                };
        socket.writeTextMessage(new String(LiveText.of(error), StandardCharsets.UTF_8));
    }

    private void close(short code, String reason) {
        isClosed = true;
        socket.close(code, reason);
    }

    private void closed() {
        isClosed = true;
        waiting.release();
        waiting = Unpooled.EMPTY_BUFFER;
        conversation.ifPresent(Conversation::close);
        conversation = Optional.empty();
        desk.wake();
    }
}
