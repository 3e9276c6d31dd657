package io.windlass.kernel.answer;

import io.windlass.base.wire.Sink;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Fills the gaps of constant JSON text in order, for documents that are written too often to go member by member. */
public final class JsonTemplate {
    private static final byte[] ROOM = new byte[256];
    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);
    private static final byte[][] NONE = {};
    private static final int BEFORE_TEXT = "{\"\":\"".length();
    private static final int AFTER_TEXT = "\"}".length();

    private final Sink out;
    private final Function<Document, byte[]> json;
    private byte[][] pieces = NONE;
    private int next;

    /** A document that can also write its whole JSON object, with the same members. */
    public interface Filling extends Document {
        void fill(JsonTemplate out);
    }

    /** Appends to {@code out}, and leaves all escaping to {@code json}. */
    public JsonTemplate(Sink out, Function<Document, byte[]> json) {
        this.out = out;
        this.json = json;
    }

    /** Splits a text in which {@code ?} is a gap and {@code '} a quotation mark. */
    public static byte[][] of(String text) {
        return Arrays.stream(text.replace('\'', '"').split("\\?", -1))
                .map(piece -> piece.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
    }

    /** Writes a template up to its first gap. */
    public JsonTemplate begin(byte[][] template) {
        pieces = template;
        next = 0;
        return advance();
    }

    /** Fills a gap between quotation marks. */
    public JsonTemplate text(String value) {
        escape(value);
        return advance();
    }

    /** Like {@link #text}, for at most 256 ASCII characters that need no escape. */
    @SuppressWarnings("deprecation") // Exact for ASCII, and the only bulk copy without a new array.
    public JsonTemplate word(String value) {
        int start = out.length();
        value.getBytes(0, value.length(), out.raw(ROOM, 0, value.length()).array(), start);
        return advance();
    }

    /** Fills a gap with a number that has {@code scale} digits after the point. */
    public JsonTemplate decimal(long units, int scale) {
        writeDecimal(out, units, scale);
        return advance();
    }

    /** Like {@link #decimal}, without trailing zeros. */
    public JsonTemplate shortest(long units, int scale) {
        return scale > 0 && units % 10 == 0 ? shortest(units / 10, scale - 1) : decimal(units, scale);
    }

    /** Fills a gap with a text in quotation marks, or with null. */
    public JsonTemplate textOrNull(Optional<String> value) {
        if (value.isPresent()) {
            quote(value.get());
        } else {
            out.raw(NULL);
        }
        return advance();
    }

    /** Fills a gap between brackets. */
    public JsonTemplate texts(List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            if (i > 0) {
                out.u8(',');
            }
            quote(values.get(i));
        }
        return advance();
    }

    /** Fills a gap between braces. */
    public JsonTemplate members(Map<String, String> texts) {
        int start = out.length();
        texts.forEach((name, value) -> {
            if (out.length() > start) {
                out.u8(',');
            }
            quote(name);
            out.u8(':');
            quote(value);
        });
        return advance();
    }

    /** Appends the text of {@link io.windlass.base.wire.Decimals#format} without making a string. */
    public static void writeDecimal(Sink out, long units, int scale) {
        if (units < 0) {
            out.u8('-');
        }
        int digits = 1;
        for (long rest = units / 10; rest != 0; rest /= 10) {
            digits++;
        }
        digits = Math.max(digits, scale + 1);
        byte[] bytes = out.raw(ROOM, 0, scale == 0 ? digits : digits + 1).array();
        int at = out.length();
        long rest = units;
        for (int digit = 0; digit < digits; digit++) {
            if (digit == scale && scale > 0) {
                bytes[--at] = '.';
            }
            bytes[--at] = (byte) ('0' + Math.abs(rest % 10));
            rest /= 10;
        }
    }

    private JsonTemplate advance() {
        out.raw(pieces[next++]);
        return this;
    }

    private void quote(String value) {
        out.u8('"');
        escape(value);
        out.u8('"');
    }

    private void escape(String value) {
        int start = out.length();
        if (value.length() > ROOM.length || !copyPlain(value)) {
            out.rewind(start);
            if (value.chars().noneMatch(c -> c < ' ' || c == '"' || c == '\\' || Character.isSurrogate((char) c))) {
                out.raw(value.getBytes(StandardCharsets.UTF_8));
                return;
            }
            byte[] object = json.apply(writer -> writer.text("", value));
            out.raw(object, BEFORE_TEXT, object.length - AFTER_TEXT);
        }
    }

    private boolean copyPlain(String value) {
        int start = out.length();
        byte[] bytes = out.raw(ROOM, 0, value.length()).array();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return false;
            }
            bytes[start + i] = (byte) c;
        }
        return true;
    }
}
