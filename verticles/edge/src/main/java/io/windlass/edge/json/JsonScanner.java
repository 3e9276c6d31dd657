package io.windlass.edge.json;

import io.windlass.base.wire.LittleEndian;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.packed.ItemTexts;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Scans the usual JSON in place: white space, punctuation and short strings. It judges nothing; what it does not
 * recognize is for {@link JsonReader}.
 */
public final class JsonScanner {
    private static final int MEMBERS_MAX = 16;

    /** Within the parser's limit, even with a batch around it. */
    private static final int DEPTH_MAX = 8;

    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final int HEX_DIGITS = 4;
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private final byte[] bytes;
    private int at;

    public JsonScanner(byte[] bytes) {
        this.bytes = bytes;
        this.at = JsonReader.markBytes(bytes);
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
                && at + 1 < bytes.length
                && bytes[at + 1] == quoted[1]
                && Arrays.equals(bytes, at, Math.min(bytes.length, at + quoted.length), quoted, 0, quoted.length);
        at += isNext ? quoted.length : 0;
        return isNext;
    }

    /** Copies a string into {@code field} of the current item. After false, the position means nothing. */
    public boolean text(ItemTexts texts, int field) {
        if (!takes('"')) {
            return false;
        }
        int start = at;
        if (nextStop() == '"') {
            return texts.setPlain(field, bytes, start, at - 1 - start);
        }
        at = start - 1;
        Optional<String> text = shortString();
        return text.isPresent() && texts.set(field, text.get());
    }

    /** Moves over a plain string, and returns the offset of its text; else -1, and the position means nothing. */
    public int plainText() {
        int start = takes('"') ? at : -1;
        return start >= 0 && nextStop() == '"' ? start : -1;
    }

    /** The same as {@link #text} for a small object of strings, with different names. */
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

    /** Moves from the end of a list's element to the next one, or to the closing bracket. */
    public boolean endsElement() {
        return takes(',') ? !sees(']') : sees(']');
    }

    /** Goes back to {@code start}, moves over the object there by its brackets alone, and returns its bytes. */
    public Optional<byte[]> objectFrom(int start) {
        at = start;
        int depth = takes('{') ? 1 : -1;
        while (depth > 0 && depth <= DEPTH_MAX && at < bytes.length) {
            switch (bytes[at++]) {
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                case '"' -> endsString();
                default -> {}
            }
        }
        return depth == 0 ? Optional.of(Arrays.copyOfRange(bytes, start, at)) : Optional.empty();
    }

    /** Whether only white space is left. */
    public boolean isAtEnd() {
        return !sees('{') && at == bytes.length;
    }

    private Optional<String> shortString() {
        boolean isString = takes('"');
        int start = at;
        return isString && endsString()
                ? FieldTypes.utf8(Arrays.copyOfRange(bytes, start, at - 1))
                        .flatMap(text -> text.contains("\\") ? unescaped(text) : Optional.of(text))
                        .filter(text -> text.length() <= ItemTexts.CHARS_MAX)
                : Optional.empty();
    }

    /** Empty for a wrong escape or an unpaired surrogate. */
    private static Optional<String> unescaped(String written) {
        StringBuilder text = new StringBuilder(written.length());
        int from = 0;
        for (int slash = written.indexOf('\\'); slash >= 0; slash = written.indexOf('\\', from)) {
            text.append(written, from, slash);
            char kind = written.charAt(slash + 1);
            from = slash + 2;
            if (kind == 'u' && isHex(written, from)) {
                text.append((char) HexFormat.fromHexDigits(written, from, from + HEX_DIGITS));
                from += HEX_DIGITS;
            } else if (ESCAPES.indexOf(kind) >= 0) {
                text.append(ESCAPED.charAt(ESCAPES.indexOf(kind)));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(text.append(written, from, written.length()).toString())
                .filter(FieldTypes::isUnicode);
    }

    private static boolean isHex(String text, int from) {
        for (int i = from; i < from + HEX_DIGITS; i++) {
            if (i == text.length() || !HexFormat.isHexDigit(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** Moves over the rest of a string; false if a control character or the end comes first. */
    private boolean endsString() {
        for (int stop = nextStop(); stop >= ' '; stop = nextStop()) {
            if (stop == '"') {
                return true;
            }
            if (stop == '\\' && at < bytes.length) {
                at++;
            }
        }
        return false;
    }

    /** Moves over plain characters and the byte behind them, which it returns; 0 at the end. */
    private int nextStop() {
        long stops = stops(word());
        while (stops == 0) {
            at += Long.BYTES;
            stops = stops(word());
        }
        at += Long.numberOfTrailingZeros(stops) / Byte.SIZE;
        return at < bytes.length ? Byte.toUnsignedInt(bytes[at++]) : 0;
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
        return (quotes | backslashes | (word - ' ' * ONES) | (word + ONES) | word) & HIGH_BITS;
    }

    private static boolean isSpace(byte next) {
        return next <= ' ' && (next == ' ' || next == '\n' || next == '\r' || next == '\t');
    }
}
