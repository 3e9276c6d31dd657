package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged replica is rebuilt from the others, but never while they need it. */
@Tag("release")
class RebuildIT {
    @TempDir
    private Path directory;

    @Test
    void aPlacedClusterRebuildsDamagedReplicasOnceItCanDoWithoutThem() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_PEERS_REPLICAS", "3");
            cluster.set("WINDLASS_LOG_SEGMENT_BYTES", "1048576");
            cluster.run("start");
            Client http = cluster.client(1);
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            http.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            pay(http, "the-first").expect(200);
            // Moves that frame out of the last block, which the node writes again.
            for (int i = 0; i < 80; i++) {
                http.put("/v1/accounts/a" + i, Bodies.account("customer")).expect(201);
            }
            cluster.run("kill", "3");
            Await.until(() -> cluster.leader() == 1);
            Await.untilAsserted(() -> http.get("/v1/cluster").has("/partitions/0/missing/0", "3"));
            flip(cluster.data(1).resolve("partitions/1/00000000000000000001.log"), "the-first");
            flip(cluster.data(3).resolve(PartitionFiles.placement().directory() + "/replica"), "3/");

            String refusal = pay(http.plain(), "the-first").expect(503).body();
            assertTrue(refusal.contains("00000000000000000001.log"), refusal);
            Await.until(() -> cluster.leader() == 2);
            Await.untilAsserted(() -> cluster.client(2).get("/v1/cluster").has("/partitions/0/missing/0", "1"));
            assertTrue(pay(http, "the-first").expect(200).isReplay());
            pay(http, "the-second").expect(200);

            cluster.run("start");
            Await.until(() -> Files.readString(directory.resolve("1.log")).contains("rebuilt from the other nodes"));
            assertTrue(pay(http, "the-first").expect(200).isReplay());
            http.get("/v1/accounts/alice?consistency=strong").expect(200).has("/posted", "2.00");
            Await.until(() -> http.get("/metrics").body().contains("windlass_partitions_under_replicated 0"));
            Await.untilAsserted(() -> http.get("/health/ready").expect(200));
            cluster.run("kill", "2");
            pay(http, "the-third").expect(200).has("/to_balance", "3.00");
        }
    }

    private static Got pay(Client http, String id) {
        return http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "1.00", id));
    }

    private static void flip(Path path, String text) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rws")) {
            file.seek(Files.readString(path, StandardCharsets.ISO_8859_1).indexOf(text));
            file.write(text.charAt(0) ^ 1);
        }
    }
}
