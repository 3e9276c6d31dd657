package io.windlass.features.places;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * A keyset cursor: the distance and id of a page's last business. The next page resumes after it,
 * even if businesses were added or removed meanwhile.
 *
 * @param haversine the distance, as in {@link io.windlass.features.places.geo.CircleSearch.Found}
 */
record Cursor(double haversine, String businessId) {
    /** The cursor of the first page. */
    static final Cursor START = new Cursor(-1, "");

    String text() {
        Sink sink = new Sink(64);
        sink.u64(Double.doubleToLongBits(haversine));
        sink.raw(businessId.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(sink.toBytes());
    }

    /** Parses the output of {@link #text}; empty if {@code text} is invalid. */
    static Optional<Cursor> of(String text) {
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            if (bytes.length <= Long.BYTES) {
                return Optional.empty();
            }
            double haversine = Double.longBitsToDouble(new Source(bytes).u64());
            int length = bytes.length - Long.BYTES;
            return Optional.of(new Cursor(haversine, new String(bytes, Long.BYTES, length, StandardCharsets.UTF_8)))
                    .filter(cursor -> cursor.haversine >= 0 && cursor.haversine <= 1);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
