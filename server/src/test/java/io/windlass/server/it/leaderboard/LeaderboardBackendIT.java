package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leaderboard whose ranks Redis knows answers like one whose ranks the node knows. */
@Tag("full")
class LeaderboardBackendIT {
    private static final int PLAYERS = 60;
    private static final long LARGE = 1L << 60;
    private static final String NOT = "not-executed";

    /**
     * Behind the path of a leaderboard, all that reads ranks. Equal scores stand in another order,
     * so neighbours are asked of who has a score of his own.
     */
    private static final List<String> QUESTIONS = List.of(
            "?limit=1000",
            "?limit=7&cursor=20",
            "?limit=5&cursor=100",
            "/users/u7",
            "/users/u8/around?n=3",
            "/users/u8/around?n=0",
            "/view?user=u8&top=5&around=2",
            "/view?user=nobody&top=0",
            "/view");

    @TempDir
    private Path directory;

    @Test
    void bothBackendsGiveTheSameRanks() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory.resolve("node")).with("redis.server=redis://127.0.0.1:" + port);
        try (RunningServer node = launch.startReady()) {
            Client client = node.client();
            // given the same scores on both, many of them equal
            open(client, "here", "\"tie\":\"shared\"");
            open(client, "far", "\"backend\":\"redis\"");
            for (int player = 0; player < PLAYERS; player++) {
                report(client, "{\"user\":\"u%d\",\"delta\":%d}".formatted(player, player % 9));
            }
            Got away = client.plain().get(path("far")).problem(503, "replica-behind", NOT, "same-id");
            assertEquals("1", away.header("Retry-After"));
            for (int life = 1; life <= 2; life++) {
                // when there is a Redis that knows nothing, like the one before it
                Process redis = Redis.server(directory.resolve("redis" + life), port);
                // then its first answer has all ranks
                awaitAnswer(client);
                compare(client);
                // and later ones have the scores since
                report(client, "{\"user\":\"u8\",\"score\":" + life * LARGE + "}");
                awaitLast(client, life * LARGE);
                compare(client);
                readAtOnce(client, 200);
                if (life == 2) {
                    replaceByRaces(client);
                    walkWhileMembersLeave(client, "asc");
                    walkWhileMembersLeave(client, "desc");
                }
                redis.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void whereNoRedisIsNamedThereIsNoSuchBackend() throws Exception {
        try (RunningServer node = Launch.on(directory).startReady()) {
            node.client()
                    .post("/v1/leaderboards", "{\"id\":\"far\",\"backend\":\"redis\"}")
                    .problem(409, "backend-missing", NOT, "never");
        }
    }

    /** Leaderboards with the ids of deleted ones have none of their scores. */
    private static void replaceByRaces(Client client) {
        client.delete(path("here")).expect(200);
        client.delete(path("far")).expect(200);
        open(client, "here", "\"tie\":\"shared\",\"order\":\"asc\"");
        open(client, "far", "\"backend\":\"redis\",\"order\":\"asc\"");
        report(client, "{\"user\":\"gone\",\"score\":-1}");
        client.delete(path("here") + "/users/gone").expect(200);
        client.delete(path("far") + "/users/gone").expect(200);
        for (int player = 1; player <= PLAYERS; player++) {
            report(client, "{\"user\":\"u%d\",\"score\":%d}".formatted(player, player % 7 * 2));
        }
        // The questions ask for the neighbours of u8, who therefore ties with nobody.
        report(client, "{\"user\":\"u8\",\"score\":3}");
        Await.untilAsserted(() -> compare(client));
    }

    /** Each page follows the member in its cursor, also among ties and after that member has left. */
    private static void walkWhileMembersLeave(Client client, String order) {
        open(client, order, "\"backend\":\"redis\",\"order\":\"" + order + "\"");
        List<String> users = List.of("a", "ab", "B", "a-name-of-several-words", "c", "D", "e", "f", "g");
        List<Long> scores = List.of(5L, Long.MAX_VALUE, Long.MIN_VALUE);
        for (int i = 0; i < users.size(); i++) {
            String score = "{\"user\":\"%s\",\"score\":%d}".formatted(users.get(i), scores.get(i / 4));
            client.post(path(order) + "/scores", score).expect(200);
        }
        List<String> whole = Await.until(
                () -> client.get(path(order)).json().findValuesAsText("user"), all -> all.size() == users.size());
        String cursor = "";
        for (String user : whole) {
            Got page = client.get(path(order) + "?limit=1" + cursor).has("/entries/0/user", user);
            cursor = "&cursor=" + page.json().get("next_cursor").asText();
            if (whole.indexOf(user) % 2 == 0) {
                client.delete(path(order) + "/users/" + user).expect(200);
                Await.untilAsserted(
                        () -> client.get(path(order) + "/users/" + user).expect(404));
            }
        }
        assertEquals("&cursor=null", cursor);
    }

    private static void open(Client client, String id, String rule) {
        client.post("/v1/leaderboards", "{\"id\":\"" + id + "\"," + rule + "}").expect(201);
    }

    private static void report(Client client, String score) {
        client.post(path("here") + "/scores", score).expect(200);
        client.post(path("far") + "/scores", score).expect(200);
    }

    private static void compare(Client client) {
        for (String question : QUESTIONS) {
            assertEquals(ranks(client, "here", question), ranks(client, "far", question));
        }
        assertEquals(friends(client, "here"), friends(client, "far"));
        client.get(path("far") + "/users/nobody").problem(404, "user-not-ranked", NOT, "never");
        client.get(path("far") + "/seasons").expect(200).has("/seasons/0/total", "" + PLAYERS);
        client.get(path("far") + "/live").expect(409);
    }

    private static void readAtOnce(Client client, int readers) {
        List<CompletableFuture<Got>> reads = new ArrayList<>();
        for (int reader = 0; reader < readers; reader++) {
            reads.add(client.startGet(path("far") + "/users/u" + reader % PLAYERS, "X-No", "0"));
        }
        reads.forEach(read -> read.join().expect(200));
    }

    private static void awaitAnswer(Client client) {
        Await.until(() -> client.get(path("far") + "/users/u8"), got -> got.status() != 503)
                .expect(200);
    }

    private static void awaitLast(Client client, long score) {
        String last = path("far") + "/users/u8";
        Await.untilAsserted(() -> client.get(last).has("/score", Long.toString(score)));
    }

    /** Equal scores may stand in any order, so their users do not matter. */
    private static List<String> ranks(Client client, String id, String question) {
        JsonNode body = client.get(path(id) + question).expect(200).json();
        List<String> ranks = new ArrayList<>();
        ranks.add(question + " " + body.path("total") + " " + body.path("next_cursor"));
        ranks.add(body.path("rank") + " " + body.path("percentile"));
        for (String list : List.of("entries", "top", "around")) {
            body.path(list).forEach(one -> ranks.add(one.get("rank") + " " + one.get("score")));
        }
        return ranks;
    }

    private static List<String> friends(Client client, String id) {
        String users = "{\"users\":[\"u1\",\"u3\",\"u10\",\"nobody\",\"u8\",\"u3\"]}";
        List<String> friends = new ArrayList<>();
        client.post(path(id) + "/members", users)
                .expect(200)
                .json()
                .path("entries")
                .forEach(one -> friends.add(one.toString()));
        return friends.stream().sorted().toList();
    }

    private static String path(String id) {
        return "/v1/leaderboards/" + id;
    }
}
