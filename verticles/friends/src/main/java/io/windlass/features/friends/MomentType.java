package io.windlass.features.friends;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;

/** A time with its offset (RFC 3339), as nanoseconds since 1970. */
record MomentType() implements FieldType<Long> {
    private static final int CHARS_MAX = 40;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long SECONDS_PER_DAY = 86_400;
    private static final String USUAL = "0000-00-00T00:00:00";

    /** The start of the year 2200. */
    private static final long SECONDS_MAX = 7_258_118_400L;

    @Override
    public Read<Long> read(String name, Object raw) {
        if (raw instanceof String text && text.length() <= CHARS_MAX) {
            try {
                long nanos = isUsual(text) ? usual(text) : any(text);
                if (nanos >= 0) {
                    return Read.good(nanos);
                }
            } catch (DateTimeException notTime) {
                // Reported below.
            }
        }
        return Read.bad(INVALID_FIELD, name, name + " must be an RFC 3339 time with an offset");
    }

    private static long any(String text) {
        Instant time = OffsetDateTime.parse(text).toInstant();
        return nanos(time.getEpochSecond(), time.getNano());
    }

    /** Converts to epoch nanoseconds; returns -1 if {@code second} is out of range. */
    private static long nanos(long second, int nano) {
        return second >= 0 && second < SECONDS_MAX ? second * NANOS_PER_SECOND + nano : -1;
    }

    /** Whether a text looks like {@code 2026-11-22T09:00:00.123Z}, as most devices write it. */
    private static boolean isUsual(String text) {
        int last = text.length() - 1;
        if (last < USUAL.length() || last > USUAL.length() + 10 || text.charAt(last) != 'Z') {
            return false;
        }
        for (int i = 0; i < last; i++) {
            char expected = i < USUAL.length() ? USUAL.charAt(i) : i == USUAL.length() ? '.' : '0';
            char c = text.charAt(i);
            if (expected == '0' ? c < '0' || c > '9' : c != expected) {
                return false;
            }
        }
        return true;
    }

    /** The fast path for texts that pass {@link #isUsual}. */
    private static long usual(String text) {
        LocalDate day = LocalDate.of(digits(text, 0, 4), digits(text, 5, 7), digits(text, 8, 10));
        LocalTime time = LocalTime.of(digits(text, 11, 13), digits(text, 14, 16), digits(text, 17, 19));
        int nano = 0;
        for (int i = 0; i < 9; i++) {
            int at = USUAL.length() + 1 + i;
            nano = nano * 10 + (at < text.length() - 1 ? text.charAt(at) - '0' : 0);
        }
        return nanos(day.toEpochDay() * SECONDS_PER_DAY + time.toSecondOfDay(), nano);
    }

    private static int digits(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            number = number * 10 + text.charAt(i) - '0';
        }
        return number;
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "string");
            out.text("format", "date-time");
        };
    }
}
