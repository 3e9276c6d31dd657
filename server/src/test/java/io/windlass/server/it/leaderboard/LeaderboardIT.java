package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Players keep their ranks, whatever becomes of the nodes. */
class LeaderboardIT {
    private static final String BOARD = "/v1/leaderboards/chess";
    private static final String VIEW = BOARD + "/view?user=u7&top=10&around=4";
    private static final int PLAYERS = 50;

    @TempDir
    private Path directory;

    @Test
    void ranksOutliveAKill() throws Exception {
        Launch launch = Launch.on(directory);
        String before;
        try (RunningServer server = launch.asProcess().startReady()) {
            play(server.client());
            before = server.client().get(VIEW).expect(200).body();
            server.kill();
        }
        try (RunningServer server = launch.startReady()) {
            assertEquals(before, server.client().get(VIEW).expect(200).body());
            // an event that was reported before the kill
            server.client().post(BOARD + "/scores", report(7)).expect(200).has("/score", Integer.toString(score(7)));
        }
    }

    @Test
    void aLeaderboardInThreePartitionsHasTheRanksOfOneInASingleOne() throws Exception {
        Launch launch = Launch.on(directory).with("groups.live.partitions=3");
        try (RunningServer server = launch.asProcess().startReady()) {
            Client client = server.client();
            play(client, "one", "single");
            play(client, "all", "hash");
            play(client, "ranged", "range");
            assertEquals(ranks(client, "one"), ranks(client, "all"));
            // when what a player has reported does not count any more, whichever partition has him
            for (String board : List.of("one", "all", "ranged")) {
                String scores = "/v1/leaderboards/" + board + "/scores";
                Got cheat =
                        client.post(scores, "{\"user\":\"u7\",\"delta\":1000}").expect(200);
                client.get("/v1/leaderboards/" + board + "/users/u7/history")
                        .has("/entries/0/position", cheat.at("/position"))
                        .has("/entries/1/score", Integer.toString(score(7)));
                String body = "{\"from\":\"%s\",\"reason\":\"a bot\"}".formatted(cheat.at("/position"));
                client.post("/v1/leaderboards/" + board + "/users/u7/revoke", body)
                        .expect(200)
                        .has("/score", Integer.toString(score(7)));
                client.get("/v1/leaderboards/" + board + "/revocations")
                        .expect(200)
                        .has("/entries/0/lost_score", Integer.toString(score(7) + 1_000))
                        .has("/entries/0/reason", "a bot");
            }
            assertEquals(ranks(client, "one"), ranks(client, "all"));
            client.post("/v1/leaderboards", open("one", "hash"))
                    .problem(409, "leaderboard-exists-different", "not-executed", "never");
            server.kill();
        }
        try (RunningServer server = launch.startReady()) {
            assertEquals(ranks(server.client(), "one"), ranks(server.client(), "all"));
            assertEquals(ranks(server.client(), "one"), ranks(server.client(), "ranged"));
        }
    }

    @Test
    @Tag("release")
    @Tag("recovery")
    void everyNodeKnowsTheRanksAndGoesOnWithoutTheLeader() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            // given a group that one node was asked for
            play(cluster.client(2));
            String expected = view(cluster, 2);
            for (int node : cluster.nodes()) {
                assertEquals(expected, view(cluster, node));
            }
            play(cluster.client(3), "ranged", "range");
            Map<String, Long> ranged = ranks(cluster.client(3), "ranged");

            // when a node is gone that leads it, or leads the other group
            int leader = cluster.leader();
            cluster.run("kill", Integer.toString(leader));
            // then the others have all of it, and take more
            List<Integer> left =
                    cluster.nodes().stream().filter(node -> node != leader).toList();
            assertEquals(expected, view(cluster, left.get(0)));
            cluster.client(left.get(1)).post(BOARD + "/scores", report(7)).expect(200);
            assertEquals(expected, view(cluster, left.get(0)));
            Await.untilAsserted(() -> assertEquals(ranged, ranks(cluster.client(left.get(0)), "ranged")));
            cluster.run("restart", Integer.toString(leader));
            assertEquals(expected, view(cluster, leader));
        }
    }

    @Test
    @Tag("release")
    @Tag("recovery")
    void theFirstLeaderboardIsRefusedWhileANodeIsGoneThatHasToFoundItsGroup() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            cluster.run("kill", "3");
            Got refused = cluster.client(1).plain().post("/v1/leaderboards", "{\"id\":\"chess\"}");
            refused.problem(503, "starting", "not-executed", "same-id");
            cluster.run("restart", "3");
            play(cluster.client(1));
        }
    }

    private static void play(Client client) {
        client.post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
        for (int player = 0; player < PLAYERS; player++) {
            client.post(BOARD + "/scores", report(player)).expect(200);
        }
    }

    private static void play(Client client, String board, String partition) {
        client.post("/v1/leaderboards", open(board, partition)).expect(201);
        for (int player = 0; player < PLAYERS; player++) {
            client.post("/v1/leaderboards/" + board + "/scores", report(player)).expect(200);
        }
    }

    private static String open(String board, String partition) {
        return "{\"id\":\"%s\",\"tie\":\"shared\",\"partition\":\"%s\",\"ranges\":[%s]}"
                .formatted(board, partition, partition.equals("range") ? "5,15" : "");
    }

    /** Rank, score and the number of users who have both, for each rank. */
    private static Map<String, Long> ranks(Client client, String board) {
        String path = "/v1/leaderboards/" + board;
        List<String> ranks = new ArrayList<>();
        for (int player = 0; player < PLAYERS; player++) {
            Got standing = client.get(path + "/users/u" + player).expect(200);
            ranks.add(standing.at("/rank") + " " + standing.at("/score"));
        }
        List<String> listed = new ArrayList<>();
        client.get(path)
                .expect(200)
                .has("/total", Integer.toString(PLAYERS))
                .json()
                .at("/entries")
                .forEach(one -> listed.add(
                        one.at("/rank").asText() + " " + one.at("/score").asText()));
        Map<String, Long> counted = counts(ranks);
        assertEquals(counted, counts(listed));
        return counted;
    }

    private static Map<String, Long> counts(List<String> ranks) {
        return new TreeMap<>(ranks.stream().collect(Collectors.groupingBy(same -> same, Collectors.counting())));
    }

    private static String view(Cluster cluster, int node) throws IOException {
        return cluster.client(node)
                .get(VIEW + "&consistency=strong")
                .expect(200)
                .body();
    }

    private static String report(int player) {
        return "{\"user\":\"u%d\",\"delta\":%d,\"event_id\":\"e1\"}".formatted(player, score(player));
    }

    /** Some players have the same. */
    private static int score(int player) {
        return player % 20;
    }
}
