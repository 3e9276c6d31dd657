package io.windlass.kernel.field;

import io.windlass.kernel.answer.Document;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * A client-chosen name, stored verbatim: 1 to 256 bytes of UTF-8 without control characters.
 *
 * @param code the error code for an invalid value
 */
record Name(String code) implements FieldType<String> {
    private static final int BYTES_MAX = 256;
    private static final int ASCII_END = 0x80;
    private static final String PATTERN = "^[^\\x00-\\x1f\\x7f-\\x9f]{1," + BYTES_MAX + "}$";

    /** Decodes {@code bytes}; empty if they are not valid UTF-8. */
    static Optional<String> ofBytes(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean isExact = text.indexOf('\ufffd') < 0 || Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8));
        return isExact ? Optional.of(text) : Optional.empty();
    }

    @Override
    public Read<String> read(String name, Object raw) {
        return raw instanceof String text && isName(text)
                ? Read.good(text)
                : Read.bad(
                        code,
                        name,
                        name + " must be a text of 1 to " + BYTES_MAX + " bytes of UTF-8 without control characters");
    }

    /**
     * Makes a text with an unpaired surrogate match nothing; in UTF-8 it could equal another name.
     */
    @Override
    public Read<String> sought(String name, Object raw) {
        return raw instanceof String text
                ? Read.good(FieldTypes.isUnicode(text) ? text : "\u0000" + text)
                : read(name, raw);
    }

    private static boolean isName(String text) {
        boolean isAscii = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c)) {
                return false;
            }
            isAscii &= c < ASCII_END;
        }
        if (text.isEmpty() || text.length() > BYTES_MAX) {
            return false;
        }
        return isAscii || (FieldTypes.isUnicode(text) && text.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX);
    }

    @Override
    public Document schema() {
        return FieldTypes.textSchema(PATTERN, BYTES_MAX);
    }
}
