package io.windlass.features.leaderboard.season;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Timestamps;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronTest {
    @ParameterizedTest
    @CsvSource({
        "0 0 1 * *,       2026-12-17T20:00:30Z, 2027-01-01T00:00",
        "* * * * *,       2026-12-17T20:00:30Z, 2026-12-17T20:01",
        "* * * * *,       2026-12-31T23:59:59Z, 2027-01-01T00:00",
        "30 6 * * *,      2026-12-17T06:30:00Z, 2026-12-18T06:30",
        "*/20 9-17/4 * * *, 2026-12-17T09:40:00Z, 2026-12-17T13:00",
        "0 0 * * 1,       2026-12-17T00:00:00Z, 2026-12-21T00:00",
        "0 0 * * 7,       2026-12-17T00:00:00Z, 2026-12-20T00:00",
        "0 12 13 * 5,     2026-12-17T00:00:00Z, 2026-12-18T12:00",
        "'0 0 1 1,7 *',   2026-12-17T00:00:00Z, 2027-01-01T00:00",
        "0 0 29 2 *,      2026-12-17T00:00:00Z, 2028-02-29T00:00",
    })
    void theNextTimeIsThatOfCrontab(String line, Instant after, String next) {
        long nanos = after.getEpochSecond() * 1_000_000_000;
        long found = Cron.read(line).orElseThrow().after(nanos).orElseThrow();
        assertEquals(next + ":00.000000000Z", Timestamps.format(found));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "* * * *",
                "* * * * * *",
                "60 * * * *",
                "* 24 * * *",
                "* * 0 * *",
                "* * * 13 *",
                "* * * * 8",
                "*/0 * * * *",
                "5-1 * * * *",
                "1, * * * *",
                "a * * * *",
                "0 0 30 2 *"
            })
    void whatIsNoTimeIsRefused(String line) {
        assertTrue(Cron.read(line).isEmpty(), line);
    }

    @ParameterizedTest
    @CsvSource({
        "0 0 * * *, Asia/Kolkata, 2027-01-01T00:00:00Z, 2027-01-01T18:30:00Z",
        // a day of 23 hours, then a time that is skipped
        "0 0 * * *, Europe/Berlin, 2027-03-27T23:00:00Z, 2027-03-28T22:00:00Z",
        "30 2 * * *, Europe/Berlin, 2027-03-27T23:00:00Z, 2027-03-28T01:00:00Z",
        // a time that occurs twice, seen from before, from the first time, and from between
        "30 2 * * *, Europe/Berlin, 2027-10-30T23:00:00Z, 2027-10-31T00:30:00Z",
        "30 2 * * *, Europe/Berlin, 2027-10-31T00:30:00Z, 2027-11-01T01:30:00Z",
        "30 2 * * *, Europe/Berlin, 2027-10-31T01:10:00Z, 2027-11-01T01:30:00Z"
    })
    void aSeasonEndsOnceAtItsLocalTime(String line, String zone, Instant now, Instant end) {
        assertEquals(end, Instant.ofEpochSecond(0, Cron.end(line, zone, now.getEpochSecond() * 1_000_000_000L)));
    }

    @ParameterizedTest
    @CsvSource({"0 0 * * MON, 0 0 * * 1", "0 0 1 jan-Mar sat-sun, 0 0 1 1-3 6-7", "0 0 * * SUN-TUE, 0 0 * * 0-2"})
    void namesStandForTheirNumbers(String named, String numbered) {
        assertEquals(numbered, Cron.numbered(named));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0/15 0/6 1/10 JAN/3 *   | 0-59/15 0-23/6 1-31/10 1-12/3 *",
                "5,30/10 9-17/4 */2 * MON/2 | 5,30-59/10 9-17/4 */2 * 1-6/2",
                "0 0 * * SUN/3           | 0 0 * * 0-6/3"
            })
    void aStepAfterOneValueRunsToTheEndOfItsField(String written, String numbered) {
        assertEquals(numbered, Cron.numbered(written));
    }
}
