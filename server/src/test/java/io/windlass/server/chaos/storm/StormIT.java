package io.windlass.server.chaos.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.production.ProductionCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Short storms on one node. The rates are left to {@code scripts/chaos storm}. */
@Tag("release")
@Tag("neighbour")
class StormIT {
    @TempDir
    private Path directory;

    @Test
    @Timeout(600)
    void theNodeOutlivesEveryStormServesTheBystanderAndPaysEachTransferOnce() throws Exception {
        try (ProductionCluster cluster = new ProductionCluster(directory);
                Storm storm = new Storm(cluster, 1, Duration.ofSeconds(3))) {
            for (Workload workload : new Workloads(cluster).all()) {
                Outcome outcome = storm.run(workload, false);

                assertEquals(0, outcome.surplusCents(), outcome::line);
                assertEquals(List.of(), outcome.bystander().refusals(), outcome::line);
                assertTrue(outcome.capacity() > 0, outcome::line);
            }
        }
    }
}
