package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.series.Labels;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Strings with the escapes of Go. A byte that is no UTF-8, such as {@code \xff}, becomes a lone
 * surrogate, so that label names with one can be detected and refused.
 */
public final class Escapes {

    private static final String LETTERS = "abfnrtv\\'\"";
    private static final String MEANINGS = "\u0007\b\f\n\r\t\u000b\\'\"";

    private final String body;
    private final StringBuilder text = new StringBuilder();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private int at;

    private Escapes(String body) {
        this.body = body;
    }

    /**
     * Resolves the escapes in the body of a string literal.
     *
     * @throws IllegalArgumentException if an escape is malformed
     */
    public static String unescape(String body) {
        return body.indexOf('\\') < 0 ? body : new Escapes(body).run();
    }

    private String run() {
        while (at < body.length()) {
            char next = body.charAt(at++);
            if (next == '\\') {
                escape();
            } else {
                flush();
                text.append(next);
            }
        }
        flush();
        return text.toString();
    }

    private void escape() {
        char letter = at < body.length() ? body.charAt(at++) : ' ';
        int meaning = LETTERS.indexOf(letter);
        if (meaning >= 0) {
            flush();
            text.append(MEANINGS.charAt(meaning));
        } else if (letter == 'x') {
            bytes.write(digits(2, 16));
        } else if (letter >= '0' && letter <= '7') {
            at--;
            bytes.write(digits(3, 8));
        } else if (letter == 'u' || letter == 'U') {
            flush();
            int point = digits(letter == 'u' ? 4 : 8, 16);
            if (!Character.isValidCodePoint(point)) {
                throw new IllegalArgumentException("escape sequence is an invalid Unicode code point");
            }
            text.appendCodePoint(point);
        } else {
            throw new IllegalArgumentException("unknown escape sequence U+%04X".formatted((int) letter));
        }
    }

    private int digits(int count, int radix) {
        int value = 0;
        for (int i = 0; i < count; i++) {
            int digit = at < body.length() ? Character.digit(body.charAt(at++), radix) : -1;
            if (digit < 0) {
                throw new IllegalArgumentException("illegal character in escape sequence");
            }
            value = value * radix + digit;
        }
        return value;
    }

    /** Decodes adjacent byte escapes together, since they may form one UTF-8 character. */
    private void flush() {
        if (bytes.size() == 0) {
            return;
        }
        byte[] raw = bytes.toByteArray();
        bytes.reset();
        String decoded = new String(raw, StandardCharsets.UTF_8);
        if (decoded.indexOf('\ufffd') < 0) {
            text.append(decoded);
            return;
        }
        for (byte one : raw) {
            text.append((char) (one >= 0 ? one : 0xdc00 + (one & 0xff)));
        }
    }

    /** Whether a text is a valid label name: not empty, and valid UTF-8. */
    public static boolean isName(String text) {
        return !text.isEmpty()
                && text.codePoints().noneMatch(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE);
    }

    /** Quotes a text, and escapes the bytes that are not valid UTF-8. */
    public static String quoted(String text) {
        StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (c >= 0xdc80 && c <= 0xdcff) {
                shown.append("\\x%02x".formatted(c - 0xdc00));
            } else {
                shown.appendCodePoint(c);
            }
        });
        String quoted = Labels.quoted(shown.toString());
        return shown.length() == text.length() ? quoted : quoted.replace("\\\\x", "\\x");
    }

    /** Encodes a parameter of a URL as Go does. */
    public static String forUrl(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("%7E", "~");
    }
}
