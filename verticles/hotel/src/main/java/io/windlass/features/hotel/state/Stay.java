package io.windlass.features.hotel.state;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/** The rooms and dates that a guest requests. */
public record Stay(
        @PartitionKey @Property(value = "The hotel.", example = "h1")
        String hotelId,

        @Property(value = "The type of room.", example = "double")
        String roomType,

        @Property(value = "The first night.", example = "2027-03-01")
        LocalDate checkIn,

        @Property(value = "The check-out date.", example = "2027-03-03")
        LocalDate checkOut,

        @Property(value = "The number of rooms.", example = "1", min = 1, max = 100, defaultValue = "1")
        int rooms,

        @Property("The guest.") Guest guest) {
    /** The error code of an invalid range of dates. */
    public static final String INVALID = "invalid-stay";

    public static final int NIGHTS_MAX = 90;

    /** Moments of later years do not fit the nanoseconds since 1970. */
    private static final int YEAR_MAX = 2_200;

    private static final long NANOS_PER_DAY = 86_400_000_000_000L;

    /** A person. */
    public record Guest(
            @Property(value = "The name.", example = "Ann Lee", min = 1, max = 200)
            String name,

            @Property(value = "The email address.", example = "ann@example.org")
            Optional<String> email) {
        /** The email address in lower case; empty if there is none. */
        String address() {
            return email.orElse("").toLowerCase(Locale.ROOT);
        }
    }

    /** Whether a day is past in every time zone. */
    public static boolean isPast(LocalDate date, long nowNanos) {
        return date.toEpochDay() < nowNanos / NANOS_PER_DAY - 1;
    }

    /** The time at which a day has ended in the westernmost time zone, UTC-12. */
    public static long endNanos(LocalDate date) {
        return (date.toEpochDay() + 1) * NANOS_PER_DAY + NANOS_PER_DAY / 2;
    }

    /** Validates the dates of a stay that must not begin before {@code today}. */
    public Optional<Malformed> wrong(LocalDate today) {
        return checkIn.isBefore(today)
                ? Optional.of(new Malformed(INVALID, "check_in", "check_in lies in the past"))
                : wrong("check_in", "check_out", checkIn, checkOut, NIGHTS_MAX);
    }

    /** Validates that a range has 1 to {@code nightsMax} nights. */
    public static Optional<Malformed> wrong(String field, LocalDate from, LocalDate to, int nightsMax) {
        return wrong("from", field, from, to, nightsMax);
    }

    private static Optional<Malformed> wrong(String start, String field, LocalDate from, LocalDate to, int nightsMax) {
        long nights = ChronoUnit.DAYS.between(from, to);
        return nights >= 1 && nights <= nightsMax && to.getYear() <= YEAR_MAX
                ? Optional.empty()
                : Optional.of(
                        new Malformed(INVALID, field, field + " must be 1 to " + nightsMax + " days after " + start));
    }

    public Stay with(Guest other) {
        return new Stay(hotelId, roomType, checkIn, checkOut, rooms, other);
    }
}
