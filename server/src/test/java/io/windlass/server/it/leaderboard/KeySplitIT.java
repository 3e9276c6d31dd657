package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.server.PlacedNodes;
import io.windlass.server.it.friends.LivePhone;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The group {@code live} splits under open connections of the Redis port, and under reports to a cluster. */
@Tag("full")
class KeySplitIT {
    private static final String BOARDS = "/v1/leaderboards/";
    private static final String LIVE = "live";
    private static final int KEYS = 8;
    private static final int MEMBERS = 300;
    private static final Map<String, String> KINDS = Map.of(
            "a",
            "\"single\"",
            "b",
            "\"single\"",
            "c",
            "\"single\"",
            "hash",
            "\"hash\"",
            "range",
            "\"range\",\"ranges\":[2,4,8]");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"together,+OK", "spread,+OK -CROSSSLOT"})
    void keysWatchesAndScansGoOn(String layout, String renamed) throws IOException {
        int port = Launch.freePort();
        try (PlacedNodes nodes = new PlacedNodes(directory, 1, "resp.port=" + port, "groups.live.layout=" + layout)) {
            Client node = nodes.client(1);
            try (Redis redis = new Redis(port);
                    Redis kept = new Redis(port);
                    Redis broken = new Redis(port)) {
                redis.send(each(
                        "HSET h# f #",
                        "EXPIRE h# 9000",
                        "ZADD z# # m",
                        "EXPIRE z# 9000",
                        "ZADD g:{u#} # m",
                        "HSET {u#}h f #"));
                redis.send(IntStream.range(0, MEMBERS)
                        .boxed()
                        .flatMap(i -> each("ZADD big# 1 m" + i).stream())
                        .toList());
                List<String> reads =
                        each("HGETALL h#", "ZSCORE z# m", "ZSCORE g:{u#} m", "HGETALL {u#}h", "ZCARD big#", "DBSIZE");
                for (int count : List.of(2, 4)) {
                    broken.send("WATCH {u2}w");
                    redis.send("ZADD {u2}w 0 m" + count);
                    List<String> before = redis.send(reads);
                    List<String> scans = Stream.concat(
                                    Stream.of("SCAN % COUNT 9"), each("ZSCAN big# % COUNT 150").stream())
                            .toList();
                    List<Set<String>> wanted = new ArrayList<>();
                    List<String> firsts = redis.send(
                            scans.stream().map(scan -> scan.replace("%", "0")).toList());
                    for (int i = 0; i < scans.size(); i++) {
                        wanted.add(scanOn(redis, scans.get(i), firsts.get(i)));
                    }
                    kept.send("WATCH g:{u1}");

                    Splits.split(node, LIVE, count);

                    assertEquals(before, redis.send(reads));
                    for (int i = 0; i < scans.size(); i++) {
                        assertTrue(scanOn(redis, scans.get(i), firsts.get(i)).containsAll(wanted.get(i)), scans.get(i));
                    }
                    assertEquals(
                            "*1 :0",
                            kept.send(List.of("MULTI", "HSET {u1}h f 1", "EXEC"))
                                    .get(2));
                    assertEquals(
                            "*-1",
                            broken.send(List.of("MULTI", "HSET {u2}h f 9", "EXEC"))
                                    .get(2));
                    redis.send(each("TTL h#", "TTL z#"))
                            .forEach(left -> assertTrue(left.matches(":[89][0-9]{3}"), left));
                }
                assertRenames(redis, renamed);
                assertKeysExpire(redis);
            }
        }
    }

    @Test
    @Tag("release")
    void aClusterCountsEachReportAndAnnouncesEachSeasonOnce() throws Exception {
        List<String> announced = new CopyOnWriteArrayList<>();
        HttpServer receiver = receiver(announced);
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "peers.replicas=1")) {
            Client node = nodes.client(1);
            String hook = "{\"url\":\"http://127.0.0.1:%d/\",\"events\":[\"leaderboard.season_ended\"]}";
            settled(() -> node.put(
                    "/v1/webhooks/w", hook.formatted(receiver.getAddress().getPort())));
            KINDS.forEach((id, kind) -> settled(
                    () -> node.post("/v1/leaderboards", "{\"id\":\"%s\",\"partition\":%s}".formatted(id, kind))));
            settled(() -> node.put("/v1/users/u0/friends/me", "{}"));
            settled(() -> node.put("/v1/users/u1/friends/me", "{}"));
            LivePhone me = LivePhone.of(nodes.client(3), "me");
            me.moveTo(37.5, 127);
            List<String> wanted = new ArrayList<>();
            for (int season = 1; season <= 2; season++) {
                AtomicBoolean isOver = new AtomicBoolean();
                Client other = nodes.client(2);
                CompletableFuture<Integer> rounds =
                        CompletableFuture.supplyAsync(() -> play(other, isOver), task -> new Thread(task).start());
                Splits.split(node, LIVE, 1 << season);
                Await.until(() -> node.post("/v1/cluster/rebalance", "").status() == 202);
                Await.until(() -> !nodes.cluster(1).path("rebalancing").asBoolean());
                isOver.set(true);
                List<String> scores = Collections.nCopies(KEYS, rounds.join().toString());
                for (String id : KINDS.keySet()) {
                    Await.untilAsserted(() -> assertEquals(
                            scores,
                            node.get(BOARDS + id + "?consistency=strong").json().findValuesAsText("score"),
                            id));
                    String end = BOARDS + id + "/seasons/" + season + "/end";
                    settled(() -> node.post(end, ""));
                    wanted.add(id + " " + season + " " + KEYS);
                }
                for (String user : List.of("u0", "u1")) {
                    String step = "{\"locations\":[{\"user\":\"%s\",\"latitude\":37.50%d,\"longitude\":127}]}"
                            .formatted(user, season);
                    settled(() -> other.post("/v1/locations", step));
                    me.await("moved", user);
                    int steps = season;
                    Await.until(() -> node.get("/v1/users/" + user + "/locations?from=2026-01-01T00:00:00Z")
                                    .json()
                                    .path("features")
                                    .size()
                            == steps);
                }
            }
            Await.until(() -> announced.size() >= wanted.size());
            assertEquals(
                    wanted.stream().sorted().toList(),
                    announced.stream().sorted().toList());
        } finally {
            receiver.stop(0);
        }
    }

    /** Gives each user a point on each leaderboard in every round, and returns the number of rounds. */
    private static int play(Client node, AtomicBoolean isOver) {
        int rounds = 0;
        for (; rounds == 0 || !isOver.get(); rounds++) {
            for (String report : each("{\"user\":\"u#\",\"delta\":1,\"event_id\":\"" + UUID.randomUUID() + "\"}")) {
                KINDS.keySet().forEach(id -> settled(() -> node.post(BOARDS + id + "/scores", report)));
            }
        }
        return rounds;
    }

    private static void settled(Callable<Got> request) {
        Got got = Await.until(request, one -> one.status() != 503 && one.status() != 504);
        assertTrue(got.status() <= 201, got.body());
    }

    /** The words of a scan's first page and of all later ones. */
    private static Set<String> scanOn(Redis redis, String scan, String first) throws IOException {
        Set<String> found = new HashSet<>();
        String page = first;
        while (true) {
            List<String> words = Stream.of(page.split(" "))
                    .filter(word -> !word.matches("[*$].*"))
                    .toList();
            found.addAll(words.subList(1, words.size()));
            if (words.get(0).equals("0")) {
                return found;
            }
            page = redis.send(scan.replace("%", words.get(0)));
        }
    }

    private static List<String> each(String... forms) {
        return IntStream.range(0, KEYS)
                .boxed()
                .flatMap(i -> Stream.of(forms).map(form -> form.replace("#", "" + i)))
                .toList();
    }

    private static HttpServer receiver(List<String> announced) throws IOException {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            JsonNode data =
                    new ObjectMapper().readTree(exchange.getRequestBody()).path("data");
            announced.add(data.path("id").asText() + " " + data.path("season") + " " + data.path("total"));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        return receiver;
    }

    private static void assertRenames(Redis redis, String renamed) throws IOException {
        assertEquals(Set.of("+OK"), Set.copyOf(redis.send(each("RENAME g:{u#} {u#}moved"))));
        assertEquals(
                Set.of(renamed.split(" ", -1)),
                redis.send(each("RENAME big# big#:new", "RENAME big#:new large")).stream()
                        .map(reply -> reply.split(" ", 2)[0])
                        .collect(Collectors.toSet()));
    }

    private static void assertKeysExpire(Redis redis) throws IOException {
        long keys = Long.parseLong(redis.send("DBSIZE").substring(1));
        assertEquals(Set.of(":1"), Set.copyOf(redis.send(each("PEXPIRE h# 1", "PEXPIRE z# 1"))));
        Await.until(() -> redis.send("DBSIZE").equals(":" + (keys - 2 * KEYS)));
    }
}
