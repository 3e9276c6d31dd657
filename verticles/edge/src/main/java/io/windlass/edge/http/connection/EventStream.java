package io.windlass.edge.http.connection;

import io.netty.buffer.Unpooled;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.buffer.BufferInternal;
import io.windlass.edge.http.handler.EventSources;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.listener.LargeReply;
import io.windlass.kernel.answer.Document;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Server-sent events (HTML Living Standard, section 9.2), with a heartbeat and an end at shutdown.
 */
public final class EventStream implements PushConnection {
    public static final String MEDIA_TYPE = EventSources.MEDIA_TYPE;

    public static final CharSequence LAST_ID = HttpHeaders.createOptimized("Last-Event-ID");

    private static final AttributeKey<EventStream> OPEN = AttributeKey.valueOf("windlass-events");
    private static final String DATA = "data: ";
    private static final String END = "\n\n";

    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private Buffer waiting = Buffer.buffer(0);
    private Runnable onClose = () -> {};
    private Runnable onDrain = () -> {};
    private String lastId = "";
    private long unwrittenBytes;
    private boolean wasFull;
    private boolean isClosed;

    /** Sets the headers of the response, which begins with the first write. */
    public EventStream(HttpServerRequest request) {
        this.request = request;
        this.response = request.response()
                .setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, MEDIA_TYPE)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader(EventSources.BUFFERING, "no");
    }
    /**
     * Appends an event with an id for each document, for a later {@link #write} to any number of
     * clients.
     */
    public static void render(Buffer out, List<? extends Document> documents, Function<Document, String> id) {
        JsonWriter.writeAll(out, documents, one -> "id: " + id.apply(one) + "\n" + DATA, END);
    }

    @Override
    public void begin(Runnable onDrain, Runnable whenClosed) {
        Vertx vertx = Vertx.currentContext().owner();
        long heartbeats = vertx.setPeriodic(HEARTBEAT_MILLIS, timer -> heartbeat());
        Attribute<EventStream> open = HttpGate.channel(request.connection()).attr(OPEN);
        open.set(this);
        onClose = () -> {
            open.set(null);
            vertx.cancelTimer(heartbeats);
            whenClosed.run();
        };
        response.exceptionHandler(trouble -> {});
        this.onDrain = onDrain;
        response.drainHandler(any -> drained());
        response.closeHandler(gone -> closed());
        request.connection().shutdownHandler(stopping -> sendAway());
    }

    /** Ends the stream on {@code connection} with its last chunk, if there is one. */
    static void endOn(HttpConnection connection) {
        Optional.ofNullable(HttpGate.channel(connection).attr(OPEN).get()).ifPresent(EventStream::fail);
    }

    /** Writes an empty comment, or the id of the last {@link #send(byte[], String)}. */
    public void heartbeat() {
        if (!isFull()) {
            response.write((lastId.isEmpty() ? ":" : "id: " + lastId) + END);
        }
    }

    /** Writes an id without data, which a browser keeps and does not dispatch. */
    public void position(String id) {
        write(Buffer.buffer("id: " + id + END), () -> {});
    }

    @Override
    public void send(byte[] message, String position) {
        lastId = position;
        waiting.appendString(DATA).appendBytes(message).appendString("\nid: " + position + END);
    }

    @Override
    public void send(byte[] head, byte[] tail) {
        waiting.appendString(DATA).appendBytes(head).appendBytes(tail).appendString(END);
    }

    @Override
    public void flush() {
        Buffer events = waiting;
        waiting = Buffer.buffer(0);
        write(events, () -> {});
    }

    /** Writes events without copying them; the array is in use until {@code onWritten} runs. */
    public void write(byte[] events, int length, Runnable onWritten) {
        write(BufferInternal.buffer(Unpooled.wrappedBuffer(events, 0, length)), onWritten);
    }

    /** Writes events that {@link #render} has made, and runs {@code onWritten} if the socket takes them. */
    public void write(Buffer events, Runnable onWritten) {
        int bytes = events.length();
        if (bytes == 0) {
            onWritten.run();
        } else if (!isClosed) {
            unwrittenBytes += bytes;
            response.write(events).onSuccess(written -> {
                unwrittenBytes -= bytes;
                drained();
                onWritten.run();
            });
        }
    }

    private void drained() {
        if (wasFull && !isFull()) {
            wasFull = false;
            onDrain.run();
        }
    }

    @Override
    public boolean isFull() {
        // The write queue of Vert.x counts writes, however large they are.
        boolean isFull = isClosed || unwrittenBytes > LargeReply.SMALL_BYTES || response.writeQueueFull();
        wasFull |= isFull;
        return isFull;
    }

    @Override
    public void fail() {
        end("");
    }

    @Override
    public void sendAway() {
        end("retry: " + TimeUnit.SECONDS.toMillis(RECONNECT_SECONDS) + END);
    }

    private void end(String last) {
        if (!isClosed) {
            closed();
            response.end(last);
        }
    }

    private void closed() {
        if (!isClosed) {
            isClosed = true;
            onClose.run();
        }
    }
}
