package io.windlass.features.payment.reconciliation;

import io.windlass.base.csv.TextEncoding;
import io.windlass.kernel.field.Read;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Cuts the bytes of a CSV file into texts of whole rows, and keeps the rest. Used once. */
final class TextParts {
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    /** The longest row, in bytes or characters. */
    private static final int ROW_MAX = 1 << 20;

    private Optional<Charset> charset = Optional.empty();
    private byte[] restBytes = new byte[0];
    private String restText = "";
    private long rows;

    /** The text of the next bytes, up to their last line break. */
    String decode(byte[] more, boolean isLast) {
        byte[] bytes = Arrays.copyOf(restBytes, restBytes.length + more.length);
        System.arraycopy(more, 0, bytes, restBytes.length, more.length);
        if (charset.isEmpty()) {
            charset = Optional.of(
                    TextEncoding.guess(Arrays.copyOf(bytes, Math.min(bytes.length, TextEncoding.BEGINNING_BYTES))));
        }
        int end = isLast ? bytes.length : afterLastBreak(bytes);
        restBytes = Arrays.copyOfRange(bytes, end, bytes.length);
        byte[] lines = Arrays.copyOf(bytes, end);
        return charset.get().equals(StandardCharsets.UTF_8)
                ? TextEncoding.decode(lines, WINDOWS)
                : new String(lines, charset.get()).replace("\uFEFF", "");
    }

    /** A carriage return at the very end may be the first half of a line break. */
    private int afterLastBreak(byte[] bytes) {
        int width = charset.orElseThrow().equals(StandardCharsets.UTF_8) ? 1 : 2;
        int low = charset.get().equals(StandardCharsets.UTF_16BE) ? 1 : 0;
        int last = bytes.length / width * width - width;
        for (int at = last; at >= 0; at -= width) {
            boolean isAscii = width == 1 || bytes[at + 1 - low] == 0;
            if (isAscii && (bytes[at + low] == '\n' || (bytes[at + low] == '\r' && at < last))) {
                return at + width;
            }
        }
        return 0;
    }

    /** The number of rows in the texts that {@link #wholeRows} has returned. */
    long rows() {
        return rows;
    }

    /** The rows that end in this text, with the beginning that the text before it has left. */
    Read<String> wholeRows(String more, char separator, boolean isLast) {
        String text = restText + more;
        boolean isQuoted = false;
        boolean mayQuote = true;
        int end = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' && (isQuoted || mayQuote)) {
                // A doubled quote closes the cell and opens it again.
                mayQuote = isQuoted;
                isQuoted = !isQuoted;
            } else if (!isQuoted) {
                boolean isBreak = c == '\n' || (c == '\r' && !text.startsWith("\n", i + 1));
                rows += isBreak ? 1 : 0;
                end = isBreak ? i + 1 : end;
                mayQuote = isBreak || c == separator || (mayQuote && c == ' ' && separator != '\t');
            }
        }
        restText = isLast ? "" : text.substring(end);
        if (isQuoted && (isLast || restText.length() > ROW_MAX)) {
            return Read.bad(Upload.UNREADABLE, "", "row " + (rows + 1) + ": a quote is not closed");
        }
        return restBytes.length > ROW_MAX
                ? Read.bad(Upload.UNREADABLE, "", "row " + (rows + 1) + ": it has more than 1 MiB")
                : Read.good(isLast ? text : text.substring(0, end));
    }
}
