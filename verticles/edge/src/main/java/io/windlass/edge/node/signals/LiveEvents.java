package io.windlass.edge.node.signals;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.signal.Conversation;
import io.windlass.kernel.signal.OpenDesk;
import io.windlass.kernel.signal.SharedMessage;
import java.util.concurrent.TimeUnit;

/** Server-sent events (HTML Living Standard, section 9.2), for clients that only listen. */
public final class LiveEvents implements LiveConnection {
    /** The heartbeat interval; proxies and browsers drop a connection that is idle for 30 s. */
    private static final long BEAT_MILLIS = 15_000;

    /** An empty SSE comment, which starts the response and serves as a heartbeat. */
    private static final String COMMENT = ":\n\n";

    private final Vertx vertx;
    private final HttpServerResponse response;
    private final OpenDesk desk;
    private Buffer waiting = Buffer.buffer(0);

    /** Wraps a response that has not been started. */
    public LiveEvents(Vertx vertx, HttpServerResponse response, OpenDesk desk) {
        this.vertx = vertx;
        this.response = response;
        this.desk = desk;
    }

    @Override
    public void begin(Conversation conversation) {
        response.setChunked(true);
        response.putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream");
        response.putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        response.write(COMMENT);
        long beats = vertx.setPeriodic(BEAT_MILLIS, beat -> beat());
        response.exceptionHandler(trouble -> {});
        response.drainHandler(
                drained -> {
                    conversation.ready();
                    desk.wake();
                });
        response.closeHandler(
                gone -> {
                    vertx.cancelTimer(beats);
                    conversation.close();
                    desk.wake();
                });
    }

    @Override
    public boolean isReady() {
        return !response.writeQueueFull() && !response.ended();
    }

    @Override
    public void send(Document message) {
        event(LiveText.of(message), new byte[0]);
    }

    @Override
    public void send(SharedMessage message, String name, long tenths) {
        event(LiveText.head(message, name), LiveText.tail(tenths));
    }

    @Override
    public void flush() {
        response.write(waiting);
        LiveMeters.WRITES.increment();
        waiting = Buffer.buffer(0);
    }

    @Override
    public void sendAway(int seconds) {
        response.end("retry: " + TimeUnit.SECONDS.toMillis(seconds) + "\n\n");
    }

    private void event(byte[] head, byte[] tail) {
        LiveMeters.MESSAGES.increment();
        waiting.appendString("data: ").appendBytes(head).appendBytes(tail).appendString("\n\n");
    }

    private void beat() {
        if (isReady()) {
            response.write(COMMENT);
        }
    }
}
