package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in each write mode, and fetches from their mappings. */
@Tag("release")
@Tag("recovery")
class MappedLogsIT {
    private final int port = Launch.freePort();
    private final Random random = new Random(1);
    private final List<String> sent = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void acknowledgedMessagesSurviveKillsAndChangesOfTheMode() throws Exception {
        for (String mode : List.of("mapped", "direct", "mapped", "buffered")) {
            // Two logs share a journal, which takes their small writes.
            try (RunningServer server = launch().with("groups.queue.partitions=2")
                            .with("groups.queue.writes=" + mode)
                            .asProcess()
                            .startReady();
                    RawFetcher consumer = new RawFetcher(port)) {
                send(server.client(), 40, () -> random.nextInt(200_000 >> random.nextInt(10)));
                assertTrue(sent.equals(consumer.readAll()), mode);
                assertEquals(mode.equals("mapped"), maps(server, ".* rw-s .*\\.log"));
                server.kill();
            }
        }
    }

    @Test
    void slowConsumersGetDeletedMessagesAndAStalledOneCannotKeepTheirSpace() throws Exception {
        try (RunningServer server = launch().asProcess().startReady();
                RawFetcher slow = new RawFetcher(port);
                RawFetcher stalled = new RawFetcher(port);
                RawFetcher quick = new RawFetcher(port)) {
            send(server.client(), 60, () -> 200_000);
            for (int offset : List.of(0, 20)) {
                slow.ask(offset);
                stalled.ask(offset);
            }
            assertTrue(sent.equals(quick.readAll()));

            server.client().delete(Clicks.TOPIC).expect(200);
            Clicks.awaitFreed(directory);

            assertTrue(maps(server, ".*\\.log .deleted."));
            assertTrue(sent.subList(0, 20).equals(slow.read()));
            assertTrue(sent.subList(20, 40).equals(slow.read()));
            Await.until(() -> !maps(server, ".*\\.log .deleted."));
        }
    }

    @Test
    void damageAfterAFetchIsRepairedFromAPeerBeforeTheNextOne() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_CLUSTER_QUEUE", "1");
            cluster.set("WINDLASS_GROUPS_QUEUE_PARTITIONS", "1");
            cluster.set("WINDLASS_GROUPS_QUEUE_WRITES", "mapped");
            cluster.set("WINDLASS_LOG_SEGMENT_BYTES", "1048576");
            cluster.run("start");
            // A partition that is read keeps its newest 8 MiB in memory. Only older frames come from the segment.
            for (int round = 0; round < 2; round++) {
                send(cluster.client(1), 25, () -> 200_000);
                for (int node : cluster.nodes()) {
                    try (RawFetcher consumer = new RawFetcher(cluster.base() + 399 + node)) {
                        Await.until(() -> sent.equals(consumer.readAll()));
                    }
                }
            }
            int leader = cluster.leader(1, 2001);
            Path segment = cluster.data(leader).resolve(PartitionFiles.log(2001).path(1));
            try (RawFetcher consumer = new RawFetcher(cluster.base() + 399 + leader);
                    RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
                file.seek(100_000);
                file.write('!');
                Await.until(() -> sent.equals(consumer.readAll()));
                assertTrue(Files.readAllBytes(segment)[100_000] != '!');
            }
        }
    }

    private Launch launch() {
        return Launch.on(directory).with("queue.port=" + port).with("log.segment.bytes=1048576");
    }

    private void send(Client http, int count, IntSupplier bytes) {
        Await.until(() -> http.put(Clicks.TOPIC, "{}").status() < 300);
        for (int i = 0; i < count; i++) {
            StringBuilder value = new StringBuilder("v");
            random.ints(bytes.getAsInt(), 'a', 'z').forEach(value::appendCodePoint);
            http.post(Clicks.TOPIC + "/messages", "{\"messages\":[{\"value\":\"" + value + "\"}]}")
                    .expect(200);
            sent.add(value.toString());
        }
    }

    private static boolean maps(RunningServer server, String line) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + server.pid() + "/maps")).stream()
                .anyMatch(one -> one.matches(line));
    }
}
