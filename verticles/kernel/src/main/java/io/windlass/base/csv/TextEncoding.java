package io.windlass.base.csv;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Tells UTF-16, with or without a byte order mark, from other encodings. */
public final class TextEncoding {
    /** The number of bytes that {@link #guess} needs. */
    public static final int BEGINNING_BYTES = 1_024;

    /** Every second byte of Latin text in UTF-16 is zero; other scripts still have separators. */
    private static final int ZEROS_OF_UTF_16 = 10;

    private TextEncoding() {}

    /** The byte order of UTF-16, or else UTF-8, which the caller has to check. */
    public static Charset guess(byte[] beginning) {
        int first = beginning.length < 2 ? 0 : ((beginning[0] & 0xff) << 8) | (beginning[1] & 0xff);
        if (first == 0xfeff || zerosFrom(beginning, 0) * ZEROS_OF_UTF_16 > beginning.length) {
            return StandardCharsets.UTF_16BE;
        }
        if (first == 0xfffe || zerosFrom(beginning, 1) * ZEROS_OF_UTF_16 > beginning.length) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }

    private static int zerosFrom(byte[] bytes, int start) {
        int zeros = 0;
        for (int i = start; i < bytes.length; i += 2) {
            zeros += bytes[i] == 0 ? 1 : 0;
        }
        return zeros;
    }

    /**
     * Decodes a whole file without its byte order marks; with {@code otherwise} unless it is UTF-16
     * or UTF-8.
     */
    public static String decode(byte[] bytes, Charset otherwise) {
        Charset charset = guess(Arrays.copyOf(bytes, Math.min(bytes.length, BEGINNING_BYTES)));
        boolean isOther = charset.equals(StandardCharsets.UTF_8) && !isUtf8(bytes);
        return new String(bytes, isOther ? otherwise : charset).replace("\uFEFF", "");
    }

    private static boolean isUtf8(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException notUtf8) {
            return false;
        }
    }
}
