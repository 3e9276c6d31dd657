package io.windlass.kernel.field;

import io.windlass.base.wire.Timestamps;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.regex.Pattern;

/**
 * A time as nanoseconds since 1970, for clients RFC 3339.
 *
 * @param code the error code for an invalid value
 */
public record TimeType(String code) implements FieldType<Long> {
    private static final int CHARS_MAX = 40;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** An offset without its colon, as generated Python clients write it in a query. */
    private static final Pattern BASIC_OFFSET = Pattern.compile("([+-][0-9]{2})([0-9]{2})$");

    /** Seconds of the last time whose nanoseconds fit a {@code long}, in the year 2262. */
    private static final long SECONDS_MAX = Long.MAX_VALUE / NANOS_PER_SECOND - 1;

    @Override
    public Read<Long> read(String name, Object raw) {
        if (raw instanceof String text && text.length() <= CHARS_MAX) {
            try {
                Instant time = OffsetDateTime.parse(BASIC_OFFSET.matcher(text).replaceFirst("$1:$2"))
                        .toInstant();
                long seconds = time.getEpochSecond();
                int nanos = time.getNano();
                if (seconds >= 0 && seconds <= SECONDS_MAX) {
                    return Read.good(seconds * NANOS_PER_SECOND + nanos);
                }
            } catch (DateTimeException notTime) {
                // Falls through to the error below.
            }
        }
        return Read.bad(code, name, name + " must be a time from 1970 to 2262 with its offset");
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "string");
            out.text("format", "date-time");
        };
    }

    /** Writes {@code nanos} as an RFC 3339 member. */
    public static void tell(String name, Object nanos, DocumentWriter out) {
        out.text(name, Timestamps.format((Long) nanos));
    }
}
