package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class FileLimitTest {
    @Test
    void connectionsLeaveAQuarterOfTheFilesToTheNode() {
        assertEquals(10_000, FileLimit.connections(10_000, 65_536));
        assertEquals(3_072, FileLimit.connections(10_000, 4_096));
    }

    @Test
    void aNodeKeepsTheFilesThatItStartsWith() {
        assertEquals(256, FileLimit.connections(10_000, 512));
        assertEquals(1, FileLimit.connections(10_000, 100));
    }

    @Test
    void aSystemThatDoesNotTellItsLimitBoundsNothing() {
        assertEquals(10_000, FileLimit.connections(10_000, Long.MAX_VALUE));
    }

    @Test
    void moreFilesAllowMoreScrapeTargets() {
        assertEquals(10_000, FileLimit.scrapeTargets(65_536));
        assertEquals(131_072, FileLimit.scrapeTargets(1 << 20));
        assertEquals(Integer.MAX_VALUE, FileLimit.scrapeTargets(Long.MAX_VALUE));
    }
}
