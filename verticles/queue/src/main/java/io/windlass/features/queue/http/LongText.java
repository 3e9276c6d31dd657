package io.windlass.features.queue.http;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A key or value of at most 1 MiB, as text or base64. */
final class LongText implements FieldType<String> {
    /** The largest key or value, in bytes. */
    static final int BYTES_MAX = 1 << 20;

    static final int CHARS_MAX = BYTES_MAX / 3 * 4 + 4;

    @Override
    public Read<String> read(String name, Object raw) {
        return raw instanceof String text && text.length() <= CHARS_MAX
                ? Read.good(text)
                : Read.bad(INVALID_FIELD, name, name + " must be a text of at most 1 MiB");
    }

    /** Converts {@code text} to bytes, as base64 or UTF-8, and checks the size. */
    static Read<byte[]> bytes(String name, String text, boolean isBase64) {
        byte[] bytes;
        try {
            bytes = isBase64 ? Base64.getDecoder().decode(text) : text.getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notBase64) {
            return Read.bad(INVALID_FIELD, name, name + " must be base64, as encoding says");
        }
        return bytes.length <= BYTES_MAX
                ? Read.good(bytes)
                : Read.bad(
                        INVALID_FIELD, name, name + " has " + bytes.length + " bytes, at most " + BYTES_MAX + " fit");
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "string");
            out.number("maxLength", CHARS_MAX);
        };
    }
}
