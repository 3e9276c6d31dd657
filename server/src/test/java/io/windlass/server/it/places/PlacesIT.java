package io.windlass.server.it.places;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Businesses are found where they are, whatever becomes of the nodes. */
class PlacesIT {
    private static final String SEARCH =
            "/v1/search/nearby?latitude=48.2&longitude=16.3&radius=20000&limit=30";
    private static final int BUSINESSES = 60;

    @TempDir private Path directory;

    @Test
    void severalPartitionsFindTheSameBeforeAndAfterAKill() throws Exception {
        Launch launch = Launch.on(directory).with("groups.live.partitions=3");
        String before;
        try (RunningServer server = launch.startReady()) {
            add(server.client());
            server.client().delete("/v1/businesses/b7").expect(200);
            server.client()
                    .post(
                            "/v1/businesses/batch",
                            "{\"businesses\":[{\"name\":\"A\",\"latitude\":1,\"longitude\":1},"
                                    + "{\"business_id\":\"b\",\"name\":\"B\",\"latitude\":1,"
                                    + "\"longitude\":1}]}")
                    .expect(200)
                    .has("/results/0/business_id", "7b842e5f-b9f9-f420-4a1a-a49e5e771f6b")
                    .has("/results/1/business_id", "b");
            before = server.client().get(SEARCH).expect(200).body();
            server.client().get(SEARCH).has("/total", Integer.toString(BUSINESSES - 1));
            server.kill();
        }
        try (RunningServer server = launch.startReady()) {
            assertEquals(before, server.client().get(SEARCH).expect(200).body());
            assertEquals(before, server.client().get(SEARCH + "&index=geohash").body());
            server.client()
                    .get("/v1/businesses/b7")
                    .problem(404, "business-not-found", "not-executed", "never");
        }
    }

    @Test
    void everyNodeAnswersAndGoesOnWithoutTheLeader() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            add(cluster.client(2));
            String expected = search(cluster, 2);
            for (int node : cluster.nodes()) {
                assertEquals(expected, search(cluster, node));
            }
            int leader = cluster.leader();
            cluster.run("kill", Integer.toString(leader));
            List<Integer> left = cluster.nodes().stream().filter(node -> node != leader).toList();
            assertEquals(expected, search(cluster, left.get(0)));
            cluster.client(left.get(1)).delete("/v1/businesses/b0").expect(200);
            String after = search(cluster, left.get(0));
            cluster.run("restart", Integer.toString(leader));
            assertEquals(after, search(cluster, leader));
        }
    }

    private static void add(Client client) {
        for (int i = 0; i < BUSINESSES; i++) {
            String body =
                    "{\"name\":\"Café %d\",\"latitude\":48.%d,\"longitude\":16.3}"
                            .formatted(i, 200 + i);
            client.put("/v1/businesses/b" + i, body).expect(201);
        }
    }

    private static String search(Cluster cluster, int node) throws IOException {
        return cluster.client(node).get(SEARCH + "&consistency=strong").expect(200).body();
    }
}
