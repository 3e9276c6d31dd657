package io.windlass.edge.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.Read;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a JSON object (RFC 8259) into raw values as {@code FieldType} describes them.
 *
 * <p>Stricter than the underlying parser: names are unique, nothing follows the object, the bytes
 * are UTF-8, escaped surrogates come in pairs, and a number stays small when it is written out. A
 * leading byte order mark, as Windows editors write it, is skipped. Any thread.
 */
public final class JsonReader {
    /** The error code of a body that is not such an object. */
    public static final String MALFORMED = "malformed-json";

    private static final int DEPTH_MAX = 16;

    /** Fits a message of 1 MiB in base64; most bodies are far smaller. */
    private static final int TEXT_CHARS_MAX = 2 * 1024 * 1024;

    private static final int NAME_CHARS_MAX = 1_024;
    private static final int NUMBER_CHARS_MAX = 64;
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxStringLength(TEXT_CHARS_MAX)
                    .maxNameLength(NAME_CHARS_MAX)
                    .maxNumberLength(NUMBER_CHARS_MAX)
                    .build())
            // Untrusted names must not fill the JVM's string pool.
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            // Always decode as UTF-8.
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            // Parse errors are sent to the client.
            .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .build();

    private JsonReader() {}

    /**
     * Parses an object from after its opening brace up to its closing brace.
     *
     * @param <T> the result type
     */
    public interface Shape<T> {
        /** Makes the value from the members. */
        T read(JsonValues values) throws IOException;
    }

    /** Thrown for valid JSON that is not a valid request. */
    public static final class Refused extends IOException {
        private final transient Malformed why;

        /** Carries {@code why} to the client. */
        public Refused(Malformed why) {
            super(why.detail());
            this.why = why;
        }
    }

    /** Parses an object into its members, in input order, or returns the error. */
    public static Read<Map<String, Object>> read(byte[] bytes) {
        return read(bytes, JsonValues::object);
    }

    /** Parses an object with {@code shape}, or returns the error. */
    public static <T> Read<T> read(byte[] bytes, Shape<T> shape) {
        if (isUtf16(bytes)) {
            return bad("the body is UTF-16: send it as UTF-8");
        }
        ByteScan scan = ByteScan.of(bytes);
        if (!scan.isAscii() && !isUtf8(bytes)) {
            return bad("the body is not UTF-8: send it as UTF-8");
        }
        int start = scan.isAscii() ? 0 : markBytes(bytes);
        try (JsonParser parser = JSON.createParser(bytes, start, bytes.length - start)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return bad("the body must be a JSON object");
            }
            JsonValues values = new JsonValues(parser, scan.hasBackslash());
            T value = shape.read(values);
            if (parser.nextToken() != null) {
                return bad("trailing data follows the JSON object");
            }
            Optional<String> trouble = values.takeTrouble();
            return trouble.isPresent() ? bad(trouble.get()) : Read.good(value);
        } catch (Refused e) {
            return new Read.Bad<>(e.why);
        } catch (JsonParseException e) {
            return bad(e.getOriginalMessage());
        } catch (IOException | NumberFormatException e) {
            return bad("a text, a number or the nesting is beyond the limits");
        }
    }

    private static <T> Read<T> bad(String detail) {
        return Read.bad(MALFORMED, "", detail);
    }

    static int markBytes(byte[] bytes) {
        int length = BYTE_ORDER_MARK.length;
        boolean isMarked = bytes.length >= length && Arrays.equals(bytes, 0, length, BYTE_ORDER_MARK, 0, length);
        return isMarked ? length : 0;
    }

    /** Detects UTF-16 by a byte order mark or a zero in the first two bytes. */
    private static boolean isUtf16(byte[] bytes) {
        if (bytes.length < 2) {
            return false;
        }
        int first = ((bytes[0] & 0xFF) << Byte.SIZE) | (bytes[1] & 0xFF);
        return first == 0xFEFF || first == 0xFFFE || bytes[0] == 0 || bytes[1] == 0;
    }

    public static boolean isUtf8(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException notUtf8) {
            return false;
        }
    }
}
