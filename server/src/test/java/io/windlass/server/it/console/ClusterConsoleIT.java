package io.windlass.server.it.console;

import static io.windlass.server.it.harness.ConsoleUser.DESKTOP;

import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.ConsoleUser;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's actions that need several nodes. */
@Tag("release")
class ClusterConsoleIT {
    @Test
    void aNodeCanStopUntilAnotherIsRemoved(@TempDir Path nodes, @TempDir Path profile) throws IOException {
        try (Cluster cluster = new Cluster(nodes);
                ConsoleUser user = new ConsoleUser(profile, cluster.client(1).base())) {
            cluster.set("WINDLASS_PEERS_REPLICAS", "3");
            cluster.run("start");
            user.opens("/console/cluster", DESKTOP).sees("yes").seesNo("would have");
            user.findsNoFaultAtBothWidths("three-nodes");
            user.clicks("Finish upgrade").clicks("Finish upgrade").sees("The cluster writes format");
            user.clicks("Rebalance").clicks("Rebalance").sees("No replica has to move.");

            user.clicks("Remove node").fills("Node", "3").clicks("Remove node").sees("add a node first");
            user.fills("Force it, even if too few nodes or too little memory are left", "true");
            user.clicks("Remove node").clicks("Confirm removal").sees("Node 3 is leaving.");
            user.sees("would have 1 of 2 replicas").findsNoFaultAtBothWidths("two-nodes");
        }
    }
}
