package io.windlass.edge.json;

import io.windlass.base.wire.LittleEndian;
import io.windlass.kernel.packed.ItemTexts;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Scans the plainest JSON in place: white space, punctuation, and strings of printable ASCII without escapes. It judges
 * nothing; what it does not recognize is for {@link JsonReader}.
 */
public final class JsonScanner {
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private final byte[] bytes;
    private int at;

    public JsonScanner(byte[] bytes) {
        this.bytes = bytes;
    }

    /** A member's name as {@link #name} takes it. */
    public static byte[] quoted(String name) {
        return ('"' + name + '"').getBytes(StandardCharsets.UTF_8);
    }

    /** The offset of the next byte. */
    public int position() {
        return at;
    }

    /** Whether {@code mark} comes next; moves over white space only. */
    public boolean sees(char mark) {
        while (at < bytes.length && isSpace(bytes[at])) {
            at++;
        }
        return at < bytes.length && bytes[at] == mark;
    }

    /** Moves over {@code mark} if it comes next. */
    public boolean takes(char mark) {
        boolean isNext = sees(mark);
        at += isNext ? 1 : 0;
        return isNext;
    }

    /** Moves over a {@link #quoted} name if it comes next. */
    public boolean name(byte[] quoted) {
        boolean isNext = sees('"')
                && Arrays.equals(bytes, at, Math.min(bytes.length, at + quoted.length), quoted, 0, quoted.length);
        at += isNext ? quoted.length : 0;
        return isNext;
    }

    /** Copies a plain string into {@code field} of the current item. After false, the position means nothing. */
    public boolean text(ItemTexts texts, int field) {
        if (!takes('"')) {
            return false;
        }
        for (int start = at; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
            long stops = stops(LittleEndian.u64(bytes, at));
            if (stops != 0) {
                int end = at + Long.numberOfTrailingZeros(stops) / Byte.SIZE;
                at = end + 1;
                return bytes[end] == '"' && texts.set(field, bytes, start, end - start);
            }
        }
        return false;
    }

    /** Its lowest set bit lies in the first quote, backslash, control character or byte beyond ASCII of a word. */
    private static long stops(long word) {
        long quotes = (word ^ ('"' * ONES)) - ONES;
        long backslashes = (word ^ ('\\' * ONES)) - ONES;
        return (quotes | backslashes | (word - ' ' * ONES) | word) & HIGH_BITS;
    }

    private static boolean isSpace(byte next) {
        return next <= ' ' && (next == ' ' || next == '\n' || next == '\r' || next == '\t');
    }
}
