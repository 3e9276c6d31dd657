package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that know Redis find its sorted sets here, with the same answers. */
@Tag("seeded")
@Tag("full")
class SortedSetIT {
    private static final int RUN = 250;
    private static final int PAGE = 1_000;

    /** Commands to each of the two; {@code scripts/test --long} sends a million. */
    private static final int COMMANDS = Integer.getInteger("windlass.redis.commands", 20_000);

    private static final String TRANSACTIONS = """
            ZADD w 1 u1
            WATCH w w:x
            MULTI
            ZADD w 2 u1
            PING
            UNWATCH
            ZCARD w
            EXEC
            WATCH w
            other: ZADD w 5 u1
            MULTI
            ZADD w 3 u1
            EXEC
            ZSCORE w u1
            WATCH w
            other: ZADD w 6 u1
            UNWATCH
            MULTI
            ZADD w 7 u2
            EXEC
            WATCH nothing
            other: ZADD nothing 1 u1
            MULTI
            EXEC
            WATCH w
            other: DEL w
            MULTI
            DISCARD
            MULTI
            ZADD w 1 u1 2 u2 3 u3 4 u4
            ZPOPMAX w
            WATCH w
            EXEC
            MULTI
            WATCH
            EXEC
            WATCH
            WATCH w
            ZADD w 9 u1
            MULTI
            ZINCRBY w 1 u1
            EXEC
            WATCH w
            MULTI
            ZREM w u9
            EXEC
            EXEC
            """;

    @TempDir
    private Path directory;

    @Test
    void ranksAreThoseOfRedis() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory.resolve("node")).with("resp.port=" + port);
        SortedSetPlay play = new SortedSetPlay(7);
        int redisPort = Launch.freePort();
        Process server = Redis.server(directory.resolve("redis"), redisPort);
        try (Redis redis = new Redis(redisPort)) {
            try (RunningServer node = launch.asProcess().startReady();
                    Redis windlass = new Redis(port)) {
                compare(play.beginning(), redis, windlass);
                for (int sent = 0; sent < COMMANDS; sent += 2 * RUN) {
                    compare(play.changes(RUN), redis, windlass);
                    compare(play.questions(RUN), redis, windlass);
                }
                compare(new KeyspacePlay(7).commands(500), redis, windlass);
                compare(List.of("HMSET long" + " field value".repeat(2_500)), redis, windlass);
                node.kill();
            }
            // what was acknowledged before the kill is there
            try (RunningServer again = launch.startReady();
                    Redis windlass = new Redis(port)) {
                int members = Integer.parseInt(redis.send("ZCARD b").substring(1));
                compare(pages(members), redis, windlass);
                compare(KeyspacePlay.readings(), redis, windlass);
                again.client().get("/v1/leaderboards/b").has("/total", Integer.toString(members));
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void aPoolOfConnectionsToThreeNodesGetsTheAnswersOfRedis() throws Exception {
        String peers = "peers.nodes=1=127.0.0.1:%s,2=127.0.0.1:%s,3=127.0.0.1:%s"
                .formatted(Launch.freePort(), Launch.freePort(), Launch.freePort());
        List<Integer> ports = List.of(Launch.freePort(), Launch.freePort(), Launch.freePort());
        IntFunction<Launch> launch = i -> Launch.on(directory.resolve("node-" + i))
                .with("node.id=" + (i + 1))
                .with(peers)
                .with("resp.port=" + ports.get(i));
        int redisPort = Launch.freePort();
        Process server = Redis.server(directory.resolve("redis"), redisPort);
        List<Redis> pool = new ArrayList<>();
        try (RunningServer first = launch.apply(0).start();
                RunningServer second = launch.apply(1).start();
                RunningServer third = launch.apply(2).start();
                Redis redis = new Redis(redisPort)) {
            List.of(first, second, third).forEach(RunningServer::awaitReady);
            for (int i = 0; i < 2 * ports.size(); i++) {
                pool.add(new Redis(ports.get(i % ports.size())));
            }
            Random random = new Random(7);
            SortedSetPlay play = new SortedSetPlay(7);
            compare(play.beginning(), redis, pool.get(0));
            for (int round = 0; round < COMMANDS / 20; round++) {
                List<String> changes = play.changes(1 + random.nextInt(5));
                compare(changes, redis, pool.get(random.nextInt(pool.size())));
                String last = changes.get(changes.size() - 1);
                List<String> questions = new ArrayList<>(play.questions(2));
                questions.add(0, "ZSCORE b " + last.substring(last.lastIndexOf(' ') + 1));
                compare(questions, redis, pool.get(random.nextInt(pool.size())));
            }
            // when a node is left alone, only a client that has opted out gets answers
            assertEquals("+OK", pool.get(0).send("READONLY"));
            String members = pool.get(3).send("ZCARD b");
            List.of(second, third).forEach(RunningServer::close);
            assertEquals(members, pool.get(0).send("ZCARD b"));
            assertEquals("+OK", pool.get(0).send("READWRITE"));
            Await.until(() -> pool.get(0).send("ZCARD b").startsWith("-"));
        } finally {
            for (Redis connection : pool) {
                connection.close();
            }
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void removalsAndTransactionsAreThoseOfRedis() throws Exception {
        int port = Launch.freePort();
        int redisPort = Launch.freePort();
        Process server = Redis.server(directory.resolve("redis"), redisPort);
        Launch launch =
                Launch.on(directory.resolve("node")).with("resp.port=" + port).with("groups.live.partitions=3");
        try (RunningServer node = launch.startReady();
                Redis redis = new Redis(redisPort);
                Redis otherRedis = new Redis(redisPort);
                Redis windlass = new Redis(port);
                Redis otherWindlass = new Redis(port)) {
            for (int version = 2; version <= 3; version++) {
                redis.send("HELLO " + version);
                windlass.send("HELLO " + version);
                SortedSetRemovals removals = new SortedSetRemovals(version);
                for (int sent = 0; sent < 2_000; sent += RUN) {
                    List<List<String>> commands = removals.commands(RUN);
                    List<String> expected = redis.sendWords(commands);
                    List<String> actual = windlass.sendWords(commands);
                    for (int i = 0; i < RUN; i++) {
                        assertEquals(expected.get(i), actual.get(i), commands.get(i)::toString);
                    }
                }
                compare(new KeyspacePlay(version).commands(1_000), redis, windlass);
            }
            for (String line : (TRANSACTIONS + KeyspacePlay.CASES + new KeyspacePlay(5).races(150))
                    .lines()
                    .toList()) {
                boolean isOther = line.startsWith("other: ");
                String command = line.replace("other: ", "");
                assertEquals(
                        (isOther ? otherRedis : redis).send(command),
                        (isOther ? otherWindlass : windlass).send(command),
                        line);
            }
            assertEquals("_", windlass.send("ZSCORE none u1"));
            node.client().get("/v1/leaderboards/w").has("/total", "3");
            String here = Slots.idIn(0, 0, 3);
            String there = Slots.idIn(0, 1, 3);
            windlass.send(List.of("DEL " + here + " " + there, "ZADD " + here + " 1 a"));
            assertEquals("+OK", windlass.send("RENAME " + here + " " + there));
            // an idle partition deletes a key on time
            windlass.send("PEXPIRE w 50");
            Await.until(() -> windlass.send("EXISTS w").equals(":0"));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void noUpdateOfAWatchedKeyIsLost() throws Exception {
        int port = Launch.freePort();
        int clients = 4;
        int rounds = 50;
        try (RunningServer node = Launch.on(directory.resolve("node"))
                        .with("resp.port=" + port)
                        .asProcess()
                        .startReady();
                Redis reader = new Redis(port)) {
            reader.send("ZADD w 0 u1");
            // when clients read a score, and write it back with one more
            List<CompletableFuture<Void>> all = IntStream.range(0, clients)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> count(port, rounds)))
                    .toList();
            all.forEach(CompletableFuture::join);
            // then each that was told so has counted
            assertEquals("$3 " + clients * rounds, reader.send("ZSCORE w u1"));
            node.kill();
        }
    }

    private static void count(int port, int rounds) {
        try (Redis redis = new Redis(port)) {
            for (int done = 0; done < rounds; ) {
                redis.send("WATCH w");
                long score = Long.parseLong(redis.send("ZSCORE w u1").split(" ", -1)[1]);
                List<String> replies = redis.send(List.of("MULTI", "ZADD w " + (score + 1) + " u1", "EXEC"));
                done += replies.get(2).equals("*-1") ? 0 : 1;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theToolsOfRedisWork() throws Exception {
        int port = Launch.freePort();
        Shell shell = new Shell(directory.resolve("errors"), variables -> {});
        String cli = "redis-cli -p " + port + " ";
        try (RunningServer node =
                Launch.on(directory.resolve("node")).with("resp.port=" + port).startReady()) {
            assertEquals("PONG\n", shell.run(cli + "ping").output());
            assertEquals("2\n", shell.run(cli + "zadd chess 120 u1 90 u2").output());
            assertEquals(
                    "1) 1) \"u1\"\n   2) (double) 120\n",
                    shell.run(cli + "-3 --no-raw zrange chess 0 0 rev withscores")
                            .output());
            assertEquals(
                    "(error) ERR unknown command 'get': COMMAND LIST shows the supported" + " commands\n",
                    shell.run(cli + "--no-raw get x").output().strip() + "\n");
            String benchmark = "redis-benchmark -p " + port + " -n 2000 -P 16 -q zincrby chess 1 u:__rand_int__";
            assertEquals(0, shell.run(benchmark).code());
            node.client().get("/v1/leaderboards/chess/users/u1").has("/score", "120");
        }
    }

    private static void compare(List<String> commands, Redis redis, Redis windlass) throws IOException {
        List<String> expected = redis.send(commands);
        List<String> actual = windlass.send(commands);
        for (int i = 0; i < commands.size(); i++) {
            String command = commands.get(i);
            if (command.startsWith("TTL") && !expected.get(i).startsWith(":-")) {
                // The two were asked at different times.
                assertEquals(
                        (double) Long.parseLong(expected.get(i).substring(1)),
                        (double) Long.parseLong(actual.get(i).substring(1)),
                        400,
                        command);
            } else {
                assertEquals(expected.get(i), actual.get(i), command);
            }
        }
    }

    private static List<String> pages(int members) {
        List<String> pages = new ArrayList<>();
        for (int from = 0; from < members; from += PAGE) {
            pages.add("ZREVRANGE b " + from + " " + (from + PAGE - 1) + " WITHSCORES");
        }
        return pages;
    }

    @Test
    void bracesChooseThePartitionAlsoAfterARestart() throws Exception {
        int port = Launch.freePort();
        Launch launch = Launch.on(directory.resolve("node"))
                .with("resp.port=" + port)
                .with("groups.live.partitions=4")
                .with("groups.live.layout=spread");
        List<String> commands = List.of(
                "ZINCRBY {u1}score 1 a",
                "ZINCRBY game:{u1}:x 1 a",
                "WATCH {u1}score game:{u1}:x",
                "MULTI",
                "ZUNIONSTORE u1 2 {u1}score game:{u1}:x",
                "RENAME u1 sum{u1}",
                "EXEC");
        for (int round = 1; round <= 2; round++) {
            try (RunningServer node = launch.asProcess().startReady();
                    Redis windlass = new Redis(port)) {
                assertEquals(":" + (round - 1), windlass.send("ZCARD game:{u1}:x"));
                assertEquals("*2 :1 +OK", windlass.send(commands).get(6));
                assertTrue(windlass.send("DEL a b c d").startsWith("-CROSSSLOT"));
                assertEquals("$1 " + 2 * round, windlass.send("ZSCORE sum{u1} a"));
                node.client().get("/v1/leaderboards/game:%7Bu1%7D:x/users/a").has("/score", Integer.toString(round));
                node.kill();
            }
        }
    }
}
