package io.windlass.server.production;

import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Hazelcast directory in the production profile. */
@Tag("full")
class DirectoryBesideTlsIT {
    @Test
    void nodesWithTlsFindEachOtherOnTheInterfacesThatAreNamed(@TempDir Path place) throws Exception {
        int port = FreePort.next();
        try (ProductionCluster cluster = new ProductionCluster(place)) {
            List<RunningServer> nodes = new ArrayList<>();
            for (int node : ProductionCluster.NODES) {
                nodes.add(cluster.begin(
                        node,
                        launch -> launch.with("directory.port=" + port)
                                .with("directory.listen=" + ProductionCluster.host(node))));
            }
            nodes.forEach(RunningServer::awaitReady);

            for (int node : ProductionCluster.NODES) {
                Await.until(
                        () -> cluster.anonymous(node).get("/metrics").body().contains("windlass_directory_members 3"));
            }
            cluster.assertSound();
        }
    }
}
