package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.kernel.field.Read;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;

/** Times as devices write them. */
class MomentTypeTest {
    @Test
    void timesAreReadWithAndWithoutFractions() {
        for (String text : new String[] {
            "2026-11-22T09:00:00Z",
            "2026-11-22T09:00:00.5Z",
            "2026-02-28T23:59:59.123456789Z",
            "1970-01-01T00:00:00Z",
            "2026-11-22T09:00:00.25+09:00",
            "2026-11-22T09:00Z"
        }) {
            OffsetDateTime time = OffsetDateTime.parse(text);
            long nanos = time.toEpochSecond() * 1_000_000_000 + time.getNano();
            assertEquals(Read.good(nanos), new MomentType().read("time", text), text);
        }
    }

    @Test
    void everythingElseIsRefused() {
        for (String text : new String[] {
            "2026-13-22T09:00:00Z",
            "2026-02-30T09:00:00Z",
            "2026-11-22T24:00:00Z",
            "1969-11-22T09:00:00Z",
            "2300-11-22T09:00:00Z",
            "2026-11-22T09:00:00",
            "now",
            ""
        }) {
            assertInstanceOf(Read.Bad.class, new MomentType().read("time", text), text);
        }
    }
}
