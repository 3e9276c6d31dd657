package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.disk.FileView;
import io.windlass.server.LocalNode;
import io.windlass.server.PlacedNodes;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.it.friends.LivePhone;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A read creates no group, and gets the answer of an empty one. */
class EmptyGroupsTest {
    @TempDir
    private Path directory;

    @Test
    void everyReadIsAnsweredAsByAnEmptyGroup() throws IOException {
        Map<String, String> before;
        try (LocalNode node = new LocalNode(directory, List.of("groups.live.partitions=2"))) {
            before = readAll(node.client());
            assertEquals(List.of(1), GroupCounts.partitions(new FileView(directory)));
        }
        Files.writeString(directory.resolve("groups"), "live=2\nqueue=1\nmetrics=1\n", StandardOpenOption.APPEND);
        try (LocalNode node = new LocalNode(directory, List.of("groups.live.partitions=2"))) {
            readAll(node.client()).forEach((path, answer) -> assertEquals(answer, before.get(path), path));
        }
    }

    @Test
    void aNewGroupSpreadsIdsWithAColonAndFindsThemAfterARestart() throws IOException {
        for (int status : List.of(201, 200)) {
            try (LocalNode node = new LocalNode(directory, List.of("groups.live.partitions=3"))) {
                Set<String> partitions = new HashSet<>();
                for (int i = 0; i < 20; i++) {
                    String position = node.client()
                            .put("/v1/businesses/osm:" + i, "{\"name\":\"B\",\"latitude\":48,\"longitude\":16}")
                            .expect(status)
                            .header("Windlass-Position");
                    partitions.add(position.substring(0, position.indexOf(':')));
                }
                assertEquals(Set.of("1001", "1002", "1003"), partitions);
            }
        }
    }

    @Test
    void aWebSocketCreatesItsGroupWithItsFirstMessage() throws Exception {
        try (LocalNode node = new LocalNode(directory, List.of())) {
            Client http = node.client();
            LivePhone ann = LivePhone.of(http, "ann");
            LivePhone ben = LivePhone.of(http, "ben");
            assertEquals(List.of(1), GroupCounts.partitions(new FileView(directory)));

            ann.moveTo(10, 10);
            ann.moveTo(37.5, 127);
            ann.await("snapshot", "");
            http.put("/v1/users/ann/friends/ben", "{}");
            http.post("/v1/locations", "{\"locations\":[{\"user\":\"ben\",\"latitude\":37.51,\"longitude\":127}]}")
                    .expect(200);
            ben.await("snapshot", "");
            Await.untilAsserted(() -> http.get("/v1/users/ann/friends/nearby").has("/friends/0/distance_m", "1112.3"));
        }
    }

    @Test
    void everyNodeReadsTheFirstWriteOfAnother() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 4, "peers.replicas=3", "systems=wallet,queue")) {
            List<Client> all =
                    IntStream.rangeClosed(1, 4).mapToObj(nodes::client).toList();
            all.forEach(http -> http.get("/v1/topics/first").expect(404));
            assertEquals(List.of(1), GroupCounts.partitions(new FileView(nodes.data(1))));
            all.get(0).put("/v1/topics/first", "{}").expect(201);
            all.forEach(http -> http.get("/v1/topics/first?consistency=strong").expect(200));
        }
    }

    @Test
    void aGroupThatOnlyOneDiskHasIsNotTakenForEmpty() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "systems=wallet,queue,places")) {
            for (int node : List.of(3, 2, 1)) {
                Await.until(() -> nodes.client(node).get("/v1/topics/restored").status() == 404);
            }
            // So it is after a restore, until that node opens the group. Either node may answer first.
            Files.writeString(nodes.data(2).resolve("groups"), "live=1\n", StandardOpenOption.APPEND);
            Files.writeString(nodes.data(3).resolve("groups"), "queue=1\n", StandardOpenOption.APPEND);

            nodes.client(1).get("/v1/topics/restored");
            nodes.client(1).get("/v1/businesses/restored");

            assertEquals(List.of(1, 1001, 2001), GroupCounts.partitions(new FileView(nodes.data(1))));
        }
    }

    @Test
    void aMajorityKnowsThatAGroupIsEmptyWhileANodeIsDown() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "systems=wallet,queue")) {
            List.of(1, 2, 3).forEach(nodes::client);
            nodes.stop(3);

            Await.untilAsserted(() -> nodes.client(1).get("/v1/topics/none").expect(404));
        }
    }

    /** The status of each GET; the whole body for the systems whose partitions can be set. */
    private static Map<String, String> readAll(Client http) {
        Map<String, String> answers = new TreeMap<>();
        for (DescribedRoute route : DescribedRoute.of(http.get("/openapi.json").json())) {
            boolean isExact = route.grant().matches("(leaderboards|friends|places|queue):.*");
            if (route.method().equals("GET") && (isExact || route.grant().matches("(metrics|alerts):.*"))) {
                String groups = http.get("/v1/info").json().path("groups").toString();
                Got got = http.get(route.target());
                assertEquals(
                        groups,
                        http.get("/v1/info").json().path("groups").toString(),
                        route.target() + " " + got.body());
                answers.put(route.target(), got.status() + (isExact ? got.body() : ""));
            }
        }
        assertTrue(answers.size() > 40, answers::toString);
        return answers;
    }
}
