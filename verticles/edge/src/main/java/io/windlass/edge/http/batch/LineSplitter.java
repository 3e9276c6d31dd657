package io.windlass.edge.http.batch;

import io.vertx.core.buffer.Buffer;
import java.util.Arrays;

/**
 * Splits a byte stream into lines, discarding the content of overlong ones.
 *
 * <p>Lines end with LF or CRLF; empty lines are skipped. Used on one event loop.
 */
final class LineSplitter {
    private final Receiver receiver;
    private final byte[] line;
    private int length;
    private boolean isLong;

    /** Receives the lines. */
    interface Receiver {
        /** Receives a line without its terminator. */
        void line(byte[] bytes);

        /** Called for a line that exceeds the length limit. */
        void longLine();
    }

    /** Accepts lines of up to {@code lineBytesMax} bytes. */
    LineSplitter(int lineBytesMax, Receiver receiver) {
        this.receiver = receiver;
        // One extra byte for a carriage return, which does not count towards the limit.
        this.line = new byte[lineBytesMax + 1];
    }

    /** Takes the next bytes of the stream. */
    void feed(Buffer chunk) {
        byte[] bytes = chunk.getBytes();
        int from = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                keep(bytes, from, i);
                end();
                from = i + 1;
            }
        }
        keep(bytes, from, bytes.length);
    }

    /**
     * Emits the current line. Call at the end of the stream, whose last line may be unterminated.
     */
    void end() {
        boolean hasReturn = length > 0 && line[length - 1] == '\r';
        int bytes = hasReturn ? length - 1 : length;
        if (isLong || bytes == line.length) {
            receiver.longLine();
        } else if (bytes > 0) {
            receiver.line(Arrays.copyOf(line, bytes));
        }
        length = 0;
        isLong = false;
    }

    private void keep(byte[] bytes, int from, int to) {
        if (isLong || to - from > line.length - length) {
            isLong = true;
            length = 0;
        } else {
            System.arraycopy(bytes, from, line, length, to - from);
            length += to - from;
        }
    }
}
