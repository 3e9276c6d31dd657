package io.windlass.edge.http.push;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.ServerWebSocket;

/** The transport for updates to one client. Used on the connection's event loop. */
interface NewsLine {
    /** Sends a message, a JSON object. */
    void send(Buffer message);

    /** Sends a heartbeat to keep the connection alive. */
    void beat();

    /** Ends the stream. */
    void end();

    /** Whether the write queue is full. */
    boolean isFull();

    /** Sets the callbacks for a drained write queue and for a disconnect. */
    void listen(Runnable onRoom, Runnable onEnd);

    /** Text messages of a WebSocket. */
    record OfSocket(ServerWebSocket socket) implements NewsLine {
        /** RFC 6455, section 7.4.1. */
        private static final short INTERNAL_ERROR = 1011;

        @Override
        public void send(Buffer message) {
            socket.writeTextMessage(message.toString());
        }

        @Override
        public void beat() {
            socket.writePing(Buffer.buffer());
        }

        @Override
        public void end() {
            socket.close(INTERNAL_ERROR, "internal error");
        }

        @Override
        public boolean isFull() {
            return socket.writeQueueFull();
        }

        @Override
        public void listen(Runnable onRoom, Runnable onEnd) {
            socket.drainHandler(drained -> onRoom.run());
            socket.exceptionHandler(trouble -> {});
            socket.closeHandler(gone -> onEnd.run());
        }
    }

    /** Unnamed server-sent events, each with one data line. */
    record OfEvents(HttpServerResponse response) implements NewsLine {
        private static final Buffer BEFORE = Buffer.buffer("data: ");
        private static final Buffer BEHIND = Buffer.buffer("\n\n");
        private static final Buffer COMMENT = Buffer.buffer(":\n\n");

        /** Begins the answer. */
        static OfEvents on(HttpServerResponse response) {
            response.setChunked(true);
            response.putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream");
            response.putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            return new OfEvents(response);
        }

        @Override
        public void send(Buffer message) {
            response.write(
                    Buffer.buffer()
                            .appendBuffer(BEFORE)
                            .appendBuffer(message)
                            .appendBuffer(BEHIND));
        }

        @Override
        public void beat() {
            response.write(COMMENT);
        }

        @Override
        public void end() {
            response.end();
        }

        @Override
        public boolean isFull() {
            return response.writeQueueFull();
        }

        @Override
        public void listen(Runnable onRoom, Runnable onEnd) {
            response.drainHandler(drained -> onRoom.run());
            response.exceptionHandler(trouble -> {});
            response.closeHandler(gone -> onEnd.run());
        }
    }
}
