package io.windlass.perf.bench.load;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * One connection with requests in flight, answered in their order (RFC 9112, pipelining). Answers
 * need a {@code Content-Length}. Used on the generator's loop.
 */
final class HttpLine {
    private static final byte[] NOTHING = new byte[0];
    private static final byte[] LENGTH = "content-length:".getBytes(StandardCharsets.ISO_8859_1);
    private static final int STATUS_AT = 9;
    private static final int TO_LOWER = 0x20;

    private final NetSocket socket;
    private final Receiver receiver;
    private final ArrayDeque<Long> starts = new ArrayDeque<>();
    private byte[] rest = NOTHING;

    /** Receives the answers. */
    interface Receiver {
        /** Handles the answer to the request that was scheduled at {@code start}. */
        void answered(HttpLine line, long start, int status, Span body);

        /** Reports that the connection closed with {@code unanswered} requests in flight. */
        void lost(int unanswered);
    }

    /**
     * A range of a byte array.
     *
     * @param bytes the array, which the receiver must not retain
     * @param from the start index, inclusive
     * @param to the end index, exclusive
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Span(byte[] bytes, int from, int to) {}

    HttpLine(NetSocket socket, Receiver receiver) {
        this.socket = socket;
        this.receiver = receiver;
        socket.handler(this::read);
        socket.closeHandler(closed -> lose());
        socket.exceptionHandler(broken -> System.err.println("a connection broke: " + broken));
    }

    /** Sends a request; {@code start} is its scheduled time in nanoseconds. */
    void send(Buffer request, long start) {
        starts.add(start);
        socket.write(request);
    }

    void close() {
        socket.close();
    }

    private void lose() {
        int unanswered = starts.size();
        starts.clear();
        receiver.lost(unanswered);
    }

    private void read(Buffer data) {
        byte[] bytes = data.getBytes();
        if (rest.length > 0) {
            byte[] joined = new byte[rest.length + bytes.length];
            System.arraycopy(rest, 0, joined, 0, rest.length);
            System.arraycopy(bytes, 0, joined, rest.length, bytes.length);
            bytes = joined;
        }
        int at = 0;
        for (int next = answer(bytes, at); next > 0; next = answer(bytes, at)) {
            at = next;
        }
        rest = at == bytes.length ? NOTHING : Arrays.copyOfRange(bytes, at, bytes.length);
    }

    /** Reads one answer and returns the offset of the next; 0 if the answer is incomplete. */
    private int answer(byte[] bytes, int from) {
        int length = 0;
        int line = from;
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] != '\n') {
                continue;
            }
            if (i - line <= 1 && i > from) {
                int body = i + 1;
                if (bytes.length - body < length) {
                    return 0;
                }
                int status = number(bytes, from + STATUS_AT);
                receiver.answered(this, starts.remove(), status, new Span(bytes, body, body + length));
                return body + length;
            }
            if (isLength(bytes, line)) {
                length = number(bytes, line + LENGTH.length);
            }
            line = i + 1;
        }
        return 0;
    }

    private static boolean isLength(byte[] bytes, int at) {
        if (bytes.length - at <= LENGTH.length) {
            return false;
        }
        for (int i = 0; i < LENGTH.length; i++) {
            if ((bytes[at + i] | TO_LOWER) != (LENGTH[i] | TO_LOWER)) {
                return false;
            }
        }
        return true;
    }

    private static int number(byte[] bytes, int from) {
        int at = from;
        while (bytes[at] == ' ') {
            at++;
        }
        int number = 0;
        for (; at < bytes.length && bytes[at] >= '0' && bytes[at] <= '9'; at++) {
            number = number * 10 + bytes[at] - '0';
        }
        return number;
    }
}
