package io.windlass.edge.resp;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses socket input into requests: arrays of bulk strings, or inline commands (Redis
 * serialization protocol specification, "Sending commands to a Redis server" and "Inline
 * commands"). Arguments are binary, so each byte is decoded as one character (ISO 8859-1). Used on
 * one event loop.
 */
final class RespParser {
    static final int REQUEST_BYTES_MAX = 4 << 20;
    private static final int ARGUMENTS_MAX = 1 << 20;
    private static final int LINE_MAX = 64 * 1_024;
    private static final int WORDS_USUAL = 16;
    private static final int RECENT_BYTES_MAX = 64;

    private static final byte[] NOTHING = {};

    private final Receiver receiver;

    /** The first words of earlier requests. A pipeline repeats its command and key, which are then decoded once. */
    private final String[] recent = {"", "", ""};

    private byte[] bytes = NOTHING;
    private int at;
    private int end;

    /** The whole words of an incomplete request, which later chunks skip. */
    private int scannedWords;

    private int scannedBytes;

    /** Receives the requests. */
    interface Receiver {
        /** Receives the words of a request (at least one) and its size on the wire. */
        void request(List<String> words, int bytes);
    }

    /** A protocol error; the connection must be closed. */
    static final class BrokenException extends Exception {
        private static final long serialVersionUID = 1;

        BrokenException(String message) {
            super(message);
        }
    }

    /** Passes complete requests to {@code receiver}. */
    RespParser(Receiver receiver) {
        this.receiver = receiver;
    }

    /** Parses the next chunk and takes ownership of the array. */
    void feed(byte[] more) throws BrokenException {
        append(more);
        boolean isComplete = true;
        while (at < end && isComplete) {
            isComplete = parse();
        }
        if (heldBytes() > REQUEST_BYTES_MAX) {
            throw new BrokenException("a request has at most " + REQUEST_BYTES_MAX + " bytes");
        }
    }

    /** The buffered size of the incomplete request. */
    int heldBytes() {
        return end - at;
    }

    private void append(byte[] more) {
        int held = heldBytes();
        if (held == 0) {
            bytes = more;
        } else {
            int length = held + more.length;
            if (at + length > bytes.length) {
                byte[] larger = new byte[2 * length];
                System.arraycopy(bytes, at, larger, 0, held);
                bytes = larger;

                at = 0;
            }
            System.arraycopy(more, 0, bytes, at + held, more.length);
        }
        at = held == 0 ? 0 : at;
        end = at + held + more.length;
    }

    /** Parses one request; returns false and consumes nothing if it is incomplete. */
    private boolean parse() throws BrokenException {
        return bytes[at] == '*' ? array() : line();
    }

    private boolean array() throws BrokenException {
        int lineEnd = lineEnd(at);
        if (lineEnd < 0) {
            return false;
        }
        int count = number(at + 1, lineEnd, ARGUMENTS_MAX);
        List<String> words = new ArrayList<>(Math.min(count, WORDS_USUAL));
        boolean isResumed = scannedWords > 0;
        int next = isResumed ? at + scannedBytes : lineEnd + 1;
        for (int i = scannedWords; i < count; i++) {
            scannedWords = i;
            scannedBytes = next - at;
            lineEnd = lineEnd(next);
            if (lineEnd < 0) {
                return false;
            }
            if (bytes[next] != '$') {
                throw new BrokenException("expected '$', got '" + (char) bytes[next] + "'");
            }
            int length = number(next + 1, lineEnd, REQUEST_BYTES_MAX);
            next = lineEnd + 1 + length + 2;
            if (next > end) {

                return false;
            }
            if (!isResumed) {
                words.add(word(i, lineEnd + 1, length));
            }
        }
        scannedWords = 0;
        if (isResumed) {
            return array();
        }
        int length = next - at;
        at = next;
        if (count > 0) {
            receiver.request(words, length);
        }
        return true;
    }

    private String word(int index, int from, int length) {
        if (index >= recent.length || length > RECENT_BYTES_MAX) {
            return new String(bytes, from, length, StandardCharsets.ISO_8859_1);
        }
        if (recent[index].length() != length || !isAt(recent[index], from)) {
            recent[index] = new String(bytes, from, length, StandardCharsets.ISO_8859_1);
        }
        return recent[index];
    }

    private boolean isAt(String word, int from) {
        for (int i = 0; i < word.length(); i++) {
            if ((byte) word.charAt(i) != bytes[from + i]) {
                return false;
            }
        }
        return true;
    }

    private boolean line() throws BrokenException {
        int lineEnd = lineEnd(at);
        if (lineEnd < 0) {
            return false;
        }
        int length = lineEnd + 1 - at;
        String line = new String(bytes, at, length, StandardCharsets.ISO_8859_1);
        at = lineEnd + 1;
        List<String> words = InlineWords.of(line);
        if (!words.isEmpty()) {
            receiver.request(words, length);
        }
        return true;
    }

    /** The index of the next line feed from {@code from}; -1 if it has not arrived. */
    private int lineEnd(int from) throws BrokenException {
        for (int i = from; i < end; i++) {
            if (bytes[i] == '\n') {
                return i;
            }
        }
        if (end - from > LINE_MAX) {
            throw new BrokenException("too big inline request");
        }
        return -1;
    }

    private int number(int from, int lineEnd, int max) throws BrokenException {
        int to = bytes[lineEnd - 1] == '\r' ? lineEnd - 1 : lineEnd;
        int value = 0;
        for (int i = from; i < to; i++) {
            int digit = bytes[i] - '0';
            if (digit < 0 || digit > 9 || value > max) {
                throw new BrokenException("invalid length");
            }
            value = value * 10 + digit;
        }
        if (from == to || value > max) {
            throw new BrokenException("invalid length");
        }
        return value;
    }
}
