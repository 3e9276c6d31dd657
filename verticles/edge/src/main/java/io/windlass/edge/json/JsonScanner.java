package io.windlass.edge.json;

import io.windlass.base.wire.LittleEndian;
import io.windlass.kernel.packed.ItemTexts;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Scans the plainest JSON in place: white space, punctuation, and strings of printable ASCII without escapes. It judges
 * nothing; what it does not recognize is for {@link JsonReader}.
 */
public final class JsonScanner {
    private static final int MEMBERS_MAX = 16;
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
        int start = string();
        return start >= 0 && texts.set(field, bytes, start, at - 1 - start);
    }

    /** The same for a small object of plain strings, with different names. */
    public boolean object(ItemTexts texts, int field) {
        Map<String, String> members = new TreeMap<>();
        for (char opener = '{'; members.size() < MEMBERS_MAX && takes(opener); opener = ',') {
            Optional<String> name = shortString();
            Optional<String> value = name.isPresent() && takes(':') ? shortString() : Optional.empty();
            if (value.isEmpty() || members.put(name.get(), value.get()) != null) {
                return false;
            }
            if (takes('}')) {
                texts.setObject(new ItemTexts.Nested(field, members));
                return true;
            }
        }
        return false;
    }

    /** Whether only white space is left. */
    public boolean isAtEnd() {
        return !sees('{') && at == bytes.length;
    }

    private Optional<String> shortString() {
        int start = string();
        return start < 0 || at - start > ItemTexts.CHARS_MAX
                ? Optional.empty()
                : Optional.of(new String(bytes, start, at - 1 - start, StandardCharsets.ISO_8859_1));
    }

    /** Moves over a plain string, and returns the offset of its content; -1 if none comes next. */
    private int string() {
        if (!takes('"')) {
            return -1;
        }
        int start = at;
        long stops = stops(word());
        while (stops == 0) {
            at += Long.BYTES;
            stops = stops(word());
        }
        at += Long.numberOfTrailingZeros(stops) / Byte.SIZE;
        return at < bytes.length && bytes[at++] == '"' ? start : -1;
    }

    /** The next eight bytes, with zeros behind the end. */
    private long word() {
        return at + Long.BYTES <= bytes.length
                ? LittleEndian.u64(bytes, at)
                : LittleEndian.u64(Arrays.copyOfRange(bytes, at, at + Long.BYTES), 0);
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
