package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.node.BackupIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup of one node is enough to have the whole cluster again, and never a second one. */
@Tag("release")
@Tag("recovery")
class ClusterRestoreIT {
    private static final String ALICE = "/v1/accounts/alice?consistency=strong";

    @TempDir
    private Path directory;

    @Test
    void oneNodesBackupBringsTheClusterBack() throws Exception {
        Path backup = directory.resolve("backup");
        try (Cluster cluster = new Cluster(directory.resolve("cluster"))) {
            cluster.run("start");
            Client first = cluster.client(1);
            first.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            first.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            // given a log in which members came and went
            cluster.run("replace", "3");
            first.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "7.00", "t-1"))
                    .expect(200);
            BackupProcess.copy(cluster.data(1), backup).done();
            cluster.run("stop");
            // when another node starts on a copy, and the others have kept their data
            lose(cluster, 2);
            BackupIT.copy(backup, cluster.data(2));
            String refused = cluster.run(1, "start");
            // then it ends with the way that works
            assertTrue(refused.contains("node 2 has ended: windlass: this node has"), refused);
            assertTrue(refused.contains("stop all nodes, empty data.dir of all but one"), refused);
            cluster.run("stop");
            lose(cluster, 1);
            lose(cluster, 3);
            cluster.run("start");
            // and every node has it all, and two of them are enough
            cluster.run("kill", "2");
            for (int node : new int[] {1, 3}) {
                cluster.client(node).get(ALICE).expect(200).has("/posted", "7.00");
            }
            cluster.client(1)
                    .post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "1.00", "t-2"))
                    .expect(200);
        }
    }

    private void lose(Cluster cluster, int node) throws IOException {
        Files.move(cluster.data(node), directory.resolve("lost-" + node));
    }
}
