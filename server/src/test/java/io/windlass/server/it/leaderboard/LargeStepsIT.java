package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands whose events take several frames of the log, on three nodes. */
@Tag("release")
class LargeStepsIT {
    private static final int SIZE = 12_000;
    private static final String NAME = "p".repeat(200);

    @TempDir
    private Path directory;

    @Test
    void noReplicaShowsAPartOfACommand() throws Exception {
        List<Integer> ports = List.of(Launch.freePort(), Launch.freePort(), Launch.freePort());
        String peers = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> node + "=127.0.0.1:" + Launch.freePort())
                .collect(Collectors.joining(","));
        List<RunningServer> nodes = new ArrayList<>();
        List<Redis> readers = new ArrayList<>();
        try {
            for (int i = 0; i < 3; i++) {
                nodes.add(Launch.on(directory.resolve("node" + i))
                        .asProcess()
                        .with("node.id=" + (i + 1))
                        .with("peers.nodes=" + peers)
                        .with("resp.port=" + ports.get(i))
                        // On a busy machine, a large step would cost the leader its term.
                        .start());
            }
            for (int i = 0; i < 3; i++) {
                nodes.get(i).awaitReady();
                readers.add(new Redis(ports.get(i)));
            }
            for (Redis reader : readers) {
                Await.until(() -> reader.send("ZADD first 1 a").startsWith(":"));
            }
            String members = IntStream.range(0, SIZE)
                    .mapToObj(i -> " " + i + " " + NAME + i)
                    .collect(Collectors.joining());

            assertEquals(":" + SIZE, sendWhileReading(ports.get(0), "ZADD a" + members, readers));
            assertEquals("+OK", sendWhileReading(ports.get(1), "RENAME a b", readers));
            assertEquals(":" + SIZE, sendWhileReading(ports.get(2), "ZUNIONSTORE a 1 b", readers));
            for (Redis reader : readers) {
                assertEquals(
                        "*2 :7 *1 $201 " + NAME + 0,
                        reader.send(List.of("WATCH a", "MULTI", "ZRANK a " + NAME + 7, "ZRANGE b 0 0", "EXEC"))
                                .get(4));
                reader.close();
            }
        } finally {
            nodes.forEach(RunningServer::close);
        }
    }

    private static String sendWhileReading(int port, String command, List<Redis> readers) throws Exception {
        try (Redis writer = new Redis(port)) {
            FutureTask<String> reply = new FutureTask<>(() -> writer.send(command));
            new Thread(reply).start();
            Set<String> sizes = new TreeSet<>();
            Await.until(() -> {
                for (Redis reader : readers) {
                    sizes.addAll(reader.send(List.of("ZCARD a", "ZCARD b")));
                }
                return reply.isDone();
            });
            assertTrue(Set.of(":0", ":" + SIZE).containsAll(sizes), sizes::toString);
            return reply.get();
        }
    }
}
