package io.windlass.features.payment.settlement;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import java.time.LocalDate;
import java.util.Optional;

/** A day of settlement, counted from 1970. */
public record UtcDay(long number) {
    public static final Malformed INVALID =
            new Malformed(FieldType.INVALID_FIELD, "date", "date must be a day like 2027-01-31, from 1970 to 2261");

    private static final long NANOS = 86_400_000_000_000L;

    public static UtcDay at(long nanos) {
        return new UtcDay(nanos / NANOS);
    }

    /** The day of a date; empty if its nanoseconds do not fit 64 bits. */
    public static Optional<UtcDay> of(LocalDate date) {
        return date.getYear() >= 1970 && date.getYear() <= 2261
                ? Optional.of(new UtcDay(date.toEpochDay()))
                : Optional.empty();
    }

    public LocalDate date() {
        return LocalDate.ofEpochDay(number);
    }

    public long firstNanos() {
        return number * NANOS;
    }

    public long lastNanos() {
        return firstNanos() + NANOS - 1;
    }
}
