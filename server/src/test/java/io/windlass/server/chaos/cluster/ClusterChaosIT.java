package io.windlass.server.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes with four partitions that are killed, paused and cut off from each other while
 * clients move money: nothing that was acknowledged is lost, nothing is done twice. {@code
 * -Dwindlass.chaos.seconds=N} sets how long.
 */
@Tag("seeded")
@Tag("full")
class ClusterChaosIT {
    private static final int SECONDS = Integer.getInteger("windlass.chaos.seconds", 36);
    private static final Duration PERIOD = Duration.ofSeconds(4);
    private static final long SEED = 20_261_217;

    @TempDir
    private Path directory;

    @Test
    void threeNodesInTroubleLoseNothingAndDoubleNothing() throws Exception {
        try (Campaign campaign = new Campaign(directory, SEED, 4, 30)) {
            campaign.run(Plan.of(Duration.ofSeconds(SECONDS), PERIOD), System.out::println);
            assertEquals(List.of(), campaign.findings());
            assertFalse(campaign.history().answers().isEmpty(), "nobody got an answer");
            Report.print(System.out, campaign);
        }
    }
}
