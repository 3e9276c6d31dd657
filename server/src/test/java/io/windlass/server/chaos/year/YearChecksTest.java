package io.windlass.server.chaos.year;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The checks of the year can fail. */
class YearChecksTest {
    private static final Footprint EARLY =
            new Footprint(80 << 20, 8 << 20, Map.of("accounts", 90L, "users", 15L), Map.of());

    private final Findings findings = new Findings(finding -> {});
    private final GrowthLimits limits = new GrowthLimits(new BusinessDay(LocalDate.EPOCH, 364, 14, 5), findings);

    @Test
    void aLossAndADoublingDoNotCancelOut() {
        findings.compare("jobs", Findings.counts(Stream.of("a", "b")), Findings.counts(Stream.of("a", "a")));

        assertFound("LOST jobs", "DOUBLED jobs");
    }

    @Test
    void aCustomerWhoHasLeftMayKeepAnAccountButNoProfile() {
        limits.checkMemory(EARLY, new Footprint(80 << 20, 8 << 20, Map.of("accounts", 135L, "users", 60L), Map.of()));

        assertFound("WRONG growth of users");
    }

    @Test
    void bytesWithoutRowsAreALeak() {
        limits.checkMemory(EARLY, new Footprint(100 << 20, 16 << 20, EARLY.rows(), Map.of()));

        assertFound("WRONG growth of the tables", "WRONG growth of the heap");
    }

    @Test
    void onlyALargeSnapshotExplainsALongReplay() {
        limits.checkReplay("""
                partition 1 loaded the snapshot at 1:2000, 2000000 bytes in 0.1 s
                partition 1 replayed 900 frames with 9000 events in 0.1 s
                partition 1001 replayed 900 frames with 9000 events in 0.1 s
                """);

        assertFound("WRONG replay of partition 1001");
    }

    private void assertFound(String... expected) {
        assertEquals(
                List.of(expected),
                findings.all().stream()
                        .map(one -> one.kind() + " " + one.subject())
                        .toList());
    }
}
