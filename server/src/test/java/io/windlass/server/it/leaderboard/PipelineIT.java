package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.Redis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scores in a pipeline are decided as a packed run, and fare as they do one by one. */
class PipelineIT {
    private static final List<String> OPTIONS = List.of("", "NX ", "XX ", "GT CH ", "LT ", "CH ");

    @TempDir
    private Path data;

    @Test
    void everyNodeOfAClusterAnswersAPipelineLikeItsSingleCommands() throws IOException {
        List<Integer> ports = List.of(FreePort.next(), FreePort.next(), FreePort.next());
        String peers = "peers.nodes=0=127.0.0.1:%d,1=127.0.0.1:%d,2=127.0.0.1:%d"
                .formatted(FreePort.next(), FreePort.next(), FreePort.next());
        List<LocalNode> nodes = new ArrayList<>();
        try {
            for (int id = 0; id < ports.size(); id++) {
                nodes.add(node(
                        ports.get(id),
                        "node.id=" + id,
                        peers,
                        "groups.live.partitions=2",
                        "groups.live.layout=spread"));
            }
            nodes.forEach(LocalNode::client);
            for (int id = 0; id < ports.size(); id++) {
                compare(ports.get(id), id);
            }
        } finally {
            nodes.forEach(LocalNode::close);
        }
    }

    @Test
    void aTenantBeyondItsShareIsRefusedScoresAndStillRemovesThem() throws IOException {
        int port = FreePort.next();
        try (LocalNode node = node(port, "memory.tables=40000000", "memory.tenants=0=1%")) {
            node.client();
            try (Redis redis = new Redis(port)) {
                String last = "";
                for (int run = 0; run < 5_000 && !last.startsWith("-"); run++) {
                    String head = "ZINCRBY b 1 u" + run + "-";
                    last = redis.send(IntStream.range(0, 20)
                                    .mapToObj(i -> head + i)
                                    .toList())
                            .get(19);
                }

                assertTrue(last.startsWith("-MISCONF") && last.contains("this tenant's share"), last);
                assertEquals(List.of(last, ":1"), redis.send(List.of("ZADD b 1 new", "ZREM b u0-0")));
            }
        }
    }

    private LocalNode node(int port, String... more) throws IOException {
        List<String> settings = new ArrayList<>(List.of(more));
        settings.addAll(List.of("systems=leaderboards", "resp.port=" + port));
        return new LocalNode(data.resolve("node-" + port), settings);
    }

    private static void compare(int port, int seed) throws IOException {
        try (Redis redis = new Redis(port)) {
            Await.untilAsserted(() -> assertTrue(redis.send("DBSIZE").startsWith(":")));
            List<String> expected = new ArrayList<>();
            for (String command : commands("single" + seed, new Random(seed))) {
                expected.add(redis.send(command));
            }

            assertEquals(expected, redis.send(commands("packed" + seed, new Random(seed))));
        }
    }

    /** Some scores change nothing, overflow, or meet a hash. Reads follow at once. */
    private static List<String> commands(String prefix, Random random) {
        List<String> commands = new ArrayList<>(List.of("HSET " + prefix + "0 field value", "PING"));
        for (int i = 0; i < 100; i++) {
            String key = prefix + random.nextInt(5) + " ";
            String option = OPTIONS.get(random.nextInt(OPTIONS.size()));
            commands.add(
                    random.nextBoolean()
                            ? "ZINCRBY " + key + entry(random)
                            : "ZADD " + key + option + entry(random) + " " + entry(random));
        }
        for (int key = 0; key < 5; key++) {
            commands.add("ZRANGE " + prefix + key + " 0 -1 WITHSCORES");
        }
        return commands;
    }

    private static String entry(Random random) {
        return (random.nextInt(8) == 0 ? Long.MAX_VALUE : random.nextInt(4)) + " u" + random.nextInt(4);
    }
}
