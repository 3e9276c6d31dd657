package io.windlass.features.wallet.history;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.Since;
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
 */
public record StatementCursor(
        long account,
        boolean descending,
        long fromNanos,
        long toNanos,
        long until,
        long next,
        int skipped,
        @Since(4) List<Long> versions) {
    static final long NO_END = Long.MAX_VALUE;
    private static final int BYTES = 1 + 5 * Long.BYTES;

    /** The cursor of the page that starts at {@code version}. */
    StatementCursor at(long newest, long version, int lines) {
        return new StatementCursor(account, descending, fromNanos, toNanos, newest, version, lines, versions);
    }

    String text() {
        Sink sink = new Sink(BYTES).u8((descending ? 1 : 0) | skipped << 1);
        sink.u64(account).u64(fromNanos).u64(toNanos).u64(until).u64(next);
        versions.forEach(sink::varint);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(sink.toBytes());
    }

    static Optional<StatementCursor> read(String text) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            if (bytes.length < BYTES) {
                return Optional.empty();
            }
            Source source = new Source(bytes);
            int flags = source.u8();
            return Optional.of(new StatementCursor(
                            source.u64(),
                            (flags & 1) != 0,
                            source.u64(),
                            source.u64(),
                            source.u64(),
                            source.u64(),
                            flags >> 1,
                            versions(bytes)))
                    .filter(cursor -> cursor.skipped > 0 || (cursor.until > 0 && cursor.next > 0));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    /** Reads the varints behind the fixed part, whatever a client has made of them. */
    private static List<Long> versions(byte[] bytes) {
        List<Long> versions = new ArrayList<>();
        long version = 0;
        int shift = 0;
        for (int at = BYTES; at < bytes.length; at++) {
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
