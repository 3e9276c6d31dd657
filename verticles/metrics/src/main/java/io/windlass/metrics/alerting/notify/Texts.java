package io.windlass.metrics.alerting.notify;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Fits texts to the fields of other services. */
public final class Texts {
    private Texts() {}

    /** At most {@code most} code points, of which the last is an ellipsis if some are missing. */
    static String cut(String text, int most) {
        return text.codePointCount(0, text.length()) <= most
                ? text
                : text.substring(0, text.offsetByCodePoints(0, most - 1)) + "…";
    }

    /** One line: a line break would begin another header of a mail, or forge a line of the log. */
    static String line(String text, int most) {
        return cut(text.replaceAll("\\p{Cntrl}", " ").strip(), most);
    }

    /** A short hash, which names an entry of the log. */
    public static String digest(String text) {
        return sha256(text).substring(0, 16);
    }

    static String sha256(String text) {
        try {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
