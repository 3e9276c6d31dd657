package io.windlass.metrics.alerting.notify;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** Encodes the texts of a mail as ASCII in short lines (RFC 2045 to 2047). */
final class Mime {
    /** RFC 5322 allows lines of 998 characters, the name of a header included. */
    static final int LINE_CHARS_MAX = 900;

    /** An encoded word may have 75 characters. */
    private static final int WORD_CODE_POINTS = 11;

    /** A quoted line may have 76, with its last escape and the mark that it goes on. */
    private static final int QUOTED_CHARS = 72;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private Mime() {}

    static boolean isAscii(String line) {
        return line.chars().allMatch(next -> next >= ' ' && next <= '~');
    }

    /** The value of a header. */
    static String header(String line) {
        if (isAscii(line) && !line.contains("=?")) {
            return line;
        }
        int[] points = line.codePoints().toArray();
        List<String> words = new ArrayList<>();
        for (int i = 0; i < points.length; i += WORD_CODE_POINTS) {
            String word = new String(points, i, Math.min(WORD_CODE_POINTS, points.length - i));
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            words.add("=?UTF-8?B?" + Base64.getEncoder().encodeToString(bytes) + "?=");
        }
        return String.join("\n ", words);
    }

    /** The headers that describe a body, and the body; an empty text is left out. */
    static String body(String text, String html) {
        if (text.isEmpty() || html.isEmpty()) {
            return html.isEmpty() ? part("plain", text) : part("html", html);
        }
        // No text can hold its own hash.
        String boundary = Texts.sha256(text + html);
        return String.join(
                "\n",
                "Content-Type: multipart/alternative;\n boundary=" + boundary + "\n",
                "--" + boundary,
                part("plain", text),
                "--" + boundary,
                part("html", html),
                "--" + boundary + "--\n");
    }

    private static String part(String type, String text) {
        boolean isPlain = text.lines().allMatch(line -> line.length() <= LINE_CHARS_MAX && isAscii(line));
        return "Content-Type: text/"
                + type
                + "; charset=utf-8\nContent-Transfer-Encoding: "
                + (isPlain ? "7bit\n\n" + text : "quoted-printable\n\n" + quoted(text));
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder();
        text.lines().forEach(line -> quote(line.getBytes(StandardCharsets.UTF_8), quoted));
        return quoted.toString();
    }

    private static void quote(byte[] line, StringBuilder quoted) {
        int start = quoted.length();
        for (int i = 0; i < line.length; i++) {
            if (quoted.length() - start > QUOTED_CHARS) {
                start = quoted.append("=\n").length();
            }
            byte next = line[i];
            if (next == ' ' ? i < line.length - 1 : next > ' ' && next <= '~' && next != '=') {
                quoted.append((char) next);
            } else {
                quoted.append('=').append(HEX.toHexDigits(next));
            }
        }
        quoted.append('\n');
    }
}
