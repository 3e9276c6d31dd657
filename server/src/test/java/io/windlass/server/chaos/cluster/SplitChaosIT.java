package io.windlass.server.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Cluster;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/chaos split} once. */
@Tag("release")
@Tag("moves")
class SplitChaosIT {
    @Test
    void oneNodeGrowsToFiveWithFourPartitionsThroughKills(@TempDir Path directory) throws IOException {
        try (Cluster cluster = new Cluster(directory)) {
            assertTrue(new SplitCampaign(cluster, 1, System.out::println).run() > MainFlow.values().length);
        }
    }
}
