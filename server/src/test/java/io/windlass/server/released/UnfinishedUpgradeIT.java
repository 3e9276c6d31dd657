package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes of this version, on data of the last release. */
@Tag("full")
class UnfinishedUpgradeIT {
    private static final String WARNING = "finish the upgrade with POST /v1/cluster/format";

    private static final String[] PARTITIONS = {"groups.money.partitions=3"};

    @TempDir
    private Path place;

    @Test
    void checkTheMeterAndTheLogWarnUntilTheFormatIsRaised() throws IOException {
        try (PlacedNodes nodes = upgraded()) {
            Client http = nodes.client(1);
            Await.until(() -> nodes.log(1).stream().anyMatch(line -> line.contains(WARNING)));
            assertTrue(http.get("/metrics").body().contains("windlass_upgrade_unfinished 1.0"));
            VerbRun warned = check(http);
            assertTrue(warned.output().contains("WARN  format (node 1)"), warned::toString);
            long failed = warned.output()
                    .lines()
                    .filter(line -> line.startsWith("FAIL"))
                    .count();
            warned.refused(3, failed + " of ");

            Await.untilAsserted(() -> http.post("/v1/cluster/format", "").has("/format", "" + FormatFeature.NEWEST));

            assertTrue(check(http).output().contains("ok    format"));
        }
    }

    @Test
    void aRestoredClusterHasTheNewFormatWhenItOpensWithoutOneOfItsNodes() throws IOException {
        ReleasedDataIT.unpack("/released/format-5.zip", place.resolve("old"));
        String copy = place.resolve("copy").toString();
        VerbRun.of("backup", "--data", place.resolve("old").toString(), "--to", copy)
                .done();
        VerbRun.of("restore", "--from", copy, "--data", place.resolve("1").toString())
                .done();

        try (PlacedNodes nodes = new PlacedNodes(place, 0, PARTITIONS)) {
            nodes.list(3);
            nodes.start(1);
            nodes.start(2);

            nodes.client(1).get("/v1/info").has("/format", "" + FormatFeature.NEWEST);
        }
    }

    private PlacedNodes upgraded() throws IOException {
        ReleasedDataIT.unpack("/released/format-5.zip", place.resolve("1"));
        return new PlacedNodes(place, 3, PARTITIONS);
    }

    private static VerbRun check(Client http) {
        return VerbRun.of("check", http.base().toString());
    }
}
