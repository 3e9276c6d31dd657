package io.windlass.kernel.rule;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * A client's idempotency key for a command: 128 bits, plus the original text unless it is a UUID.
 *
 * @param value a UUID (RFC 9562) by value, else the first 128 bits of SHA-256 of the text
 * @param text empty for a UUID
 */
public record CommandId(Id128 value, String text) {
    private static final int UUID_CHARS = 36;
    private static final byte[] DIGITS = digits();
    private static final long MILLIS_AHEAD_MAX = 24 * 60 * 60 * 1_000L;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Parses an id as a client sent it. */
    public static CommandId of(CharSequence words) {
        Optional<CommandId> uuid = ofUuid(words);
        if (uuid.isPresent()) {
            return uuid.get();
        }
        String text = words.toString();
        return new CommandId(Hashes.sha256Of128(text.getBytes(StandardCharsets.UTF_8)), text);
    }

    /** Parses a UUID (8-4-4-4-12 hex digits); empty for any other text. */
    public static Optional<CommandId> ofUuid(CharSequence words) {
        if (words.length() != UUID_CHARS) {
            return Optional.empty();
        }
        long first = hex(words, 0, 8);
        long second = hex(words, 9, 13) << 16 | hex(words, 14, 18);
        long third = hex(words, 19, 23) << 16 | hex(words, 24, 28);
        long fourth = hex(words, 28, 36);
        boolean hasDashes =
                words.charAt(8) == '-' && words.charAt(13) == '-' && words.charAt(18) == '-' && words.charAt(23) == '-';
        return hasDashes && (first | second | third | fourth) >= 0
                ? Optional.of(of(new Id128(first << 32 | second, third << 32 | fourth)))
                : Optional.empty();
    }

    /** The value of up to eight hex digits; negative if one of the characters is none. */
    private static long hex(CharSequence words, int from, int to) {
        long value = 0;
        for (int i = from; i < to; i++) {
            char c = words.charAt(i);
            value = value << 4 | (c < DIGITS.length ? DIGITS[c] : -1);
        }
        return value;
    }

    /** An id by value, as in a packed command. */
    public static CommandId of(Id128 value) {
        return new CommandId(value, "");
    }

    /** The value of each ASCII hex digit; -1 for other characters. */
    private static byte[] digits() {
        byte[] digits = new byte[0x80];
        for (char c = 0; c < digits.length; c++) {
            digits[c] = (byte) Character.digit(c, 16);
        }
        return digits;
    }

    /** The id as shown to clients: the original text, or a UUID in lower case. */
    public String words() {
        return isUuid() ? new UUID(value.high(), value.low()).toString() : text;
    }

    /** Whether the id is a UUID, so that no text is stored. */
    public boolean isUuid() {
        return text.isEmpty();
    }

    /** Whether it is a UUID of version 7 whose time lies more than a day ahead. */
    public boolean isInFuture(long nowNanos) {
        return isUuid() && isInFuture(value.high(), value.low(), nowNanos);
    }

    /** The same for the two halves of a UUID. */
    public static boolean isInFuture(long high, long low, long nowNanos) {
        boolean timed = (high >>> 12 & 0xF) == 7 && low >>> 62 == 2;
        return timed && high >>> 16 > nowNanos / NANOS_PER_MILLI + MILLIS_AHEAD_MAX;
    }

    /** Writes the original text, unless the id is a UUID. */
    public void writeText(Sink sink) {
        if (!isUuid()) {
            sink.text(text);
        }
    }

    /** Reads what {@link #writeText} wrote after the value. */
    public static CommandId read(Id128 value, boolean hasText, Source source) {
        return new CommandId(value, hasText ? source.text() : "");
    }
}
