package io.windlass.features.wallet.history;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.Since;
import java.nio.BufferUnderflowException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A self-contained cursor into a statement. It never expires, and later events do not change its
 * pages.
 *
 * @param account the lower half of the account's name hash
 * @param descending whether the newest rows come first
 * @param fromNanos the start time, inclusive
 * @param toNanos the end time, exclusive; {@link #NO_END} for none
 * @param until the last sequence included; 0 for the newest when the first page is read
 * @param next the version of the next event; 0 for the first one
 * @param skipped the lines of that event that earlier pages have shown, at most 63
 * @param versions the last version included of each stripe, by partition; empty until the first page is read
 * @param days empty in a statement by booking time
 */
public record StatementCursor(
        long account,
        boolean descending,
        long fromNanos,
        long toNanos,
        long until,
        long next,
        int skipped,
        @Since(4) List<Long> versions,
        @Since(5) Optional<ValueDays> days) {
    static final long NO_END = Long.MAX_VALUE;
    private static final int BYTES = 1 + 5 * Long.BYTES;
    private static final int HAS_DAYS = 128;

    /** The value dates of a statement, both inclusive, and that at which the page begins; in days since 1970. */
    public record ValueDays(long first, long last, long reached) {
        static final long MIN = LocalDate.of(0, 1, 1).toEpochDay();
        static final long MAX = LocalDate.of(9999, 12, 31).toEpochDay();

        boolean isValid() {
            return MIN <= first && first <= reached && reached <= last && last <= MAX;
        }
    }

    /** The cursor of the page that starts at {@code version}. */
    StatementCursor at(long newest, long version, int lines) {
        return new StatementCursor(account, descending, fromNanos, toNanos, newest, version, lines, versions, days);
    }

    String text() {
        Sink sink = new Sink(BYTES).u8((descending ? 1 : 0) | skipped << 1 | (days.isPresent() ? HAS_DAYS : 0));
        sink.u64(account).u64(fromNanos).u64(toNanos).u64(until).u64(next);
        days.ifPresent(range -> sink.u64(range.first).u64(range.last).u64(range.reached));
        versions.forEach(sink::varint);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(sink.toBytes());
    }

    static Optional<StatementCursor> read(String text) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            Source source = new Source(bytes);
            int flags = source.u8();
            boolean hasDays = (flags & HAS_DAYS) != 0;
            return Optional.of(new StatementCursor(
                            source.u64(),
                            (flags & 1) != 0,
                            source.u64(),
                            source.u64(),
                            source.u64(),
                            source.u64(),
                            (flags & ~HAS_DAYS) >> 1,
                            versions(bytes, hasDays ? BYTES + 3 * Long.BYTES : BYTES),
                            hasDays
                                    ? Optional.of(new ValueDays(source.u64(), source.u64(), source.u64()))
                                    : Optional.empty()))
                    .filter(cursor -> cursor.days.map(ValueDays::isValid).orElse(true))
                    .filter(cursor -> cursor.skipped > 0 || (cursor.until > 0 && cursor.next > 0));
        } catch (IllegalArgumentException | BufferUnderflowException notCursor) {
            return Optional.empty();
        }
    }

    /** Reads the varints behind the fixed part, whatever a client has made of them. */
    private static List<Long> versions(byte[] bytes, int start) {
        List<Long> versions = new ArrayList<>();
        long version = 0;
        int shift = 0;
        for (int at = start; at < bytes.length; at++) {
            version |= (bytes[at] & 0x7FL) << shift;
            shift += 7;
            if (bytes[at] >= 0) {
                versions.add(version);
                version = 0;
                shift = 0;
            }
        }
        return versions;
    }
}
