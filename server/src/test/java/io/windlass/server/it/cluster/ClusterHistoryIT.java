package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes end one log and archive another; then one has damage and one an empty disk. */
@Tag("release")
@Tag("recovery")
class ClusterHistoryIT {
    private static final String TOPIC = "/v1/topics/orders";
    private static final String FIRST = "/00000000000000000001.log";
    private static final String ARCHIVED = "archive/partitions/1" + FIRST + "z";
    private static final String PAST = "/v1/accounts/alice/explain?at_position=1:1000";
    private static final String OLDEST = TOPIC + "/partitions/0/messages?limit=1&offset=earliest";

    @TempDir
    private Path directory;

    @Test
    void nodesGetWhatTheyLackFromTheOthers() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_LOG_SEGMENT_BYTES", "1048576");
            cluster.set("WINDLASS_SNAPSHOT_BYTES", "1048576");

            cluster.run("start");
            fill(cluster.client(1));
            String past = cluster.client(1)
                    .get(PAST + "&consistency=strong")
                    .expect(200)
                    .body();
            cluster.run("stop");

            // when a start finds a flipped byte, and looks at the old segments
            flip(cluster.data(2).resolve("partitions/1" + FIRST));
            BackupProcess check = verify(cluster.data(2));
            check.refused(1, "damaged");
            assertTrue(check.output().contains(FIRST + " at offset "), check::toString);
            cluster.set("WINDLASS_LOG_ARCHIVE_DAYS", "0");
            cluster.run("start");

            assertEquals(past, cluster.client(2).get(PAST).expect(200).body());
            for (int node : cluster.nodes()) {
                Path data = cluster.data(node);
                Await.until(() -> !Files.exists(data.resolve("partitions/1" + FIRST)));
                Await.until(() -> !Files.exists(data.resolve("partitions/2001" + FIRST)));
            }
            verify(cluster.data(2)).done();

            // when a node loses its disk
            cluster.run("kill", "3");
            Files.move(cluster.data(3), directory.resolve("lost"));
            cluster.run("start");

            Client fresh = cluster.client(3);
            assertEquals(past, fresh.get(PAST).expect(200).body());
            String oldest = cluster.client(1).get(OLDEST).expect(200).at("/messages/0/value");
            Await.until(() -> oldest.equals(fresh.get(OLDEST).at("/messages/0/value")));
            assertTrue(Files.readString(directory.resolve("3.log")).contains("copied the state"));
            assertTrue(Files.exists(cluster.data(1).resolve(ARCHIVED)));
        }
    }

    private static void fill(Client http) {
        http.put(TOPIC, "{\"partitions\":1,\"retention_bytes\":500000}").expect(201);
        for (int i = 0; i < 60; i++) {
            String message = "{\"messages\":[{\"value\":\"" + i + "x".repeat(100_000) + "\"}]}";
            http.post(TOPIC + "/messages", message).expect(200);
        }
        http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        http.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
        String lines = IntStream.range(0, 15_000)
                .mapToObj(i -> Bodies.transfer("bank", "alice", "1.00", "t-" + i) + "\n")
                .collect(Collectors.joining());
        http.send("POST", "/v1/transfers/batch", "application/x-ndjson", lines).expect(200);
    }

    private static BackupProcess verify(Path data) throws Exception {
        return BackupProcess.replay("--data", data.toString(), "--verify");
    }

    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[100_000] ^= 1;
        Files.write(file, bytes);
    }
}
