package io.windlass.server.it.queue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Expired messages free their disk space, and reads, copies and replays do without them. */
@Tag("full")
class RetentionIT {
    private static final String FLOOD = "/v1/topics/flood";
    private static final String QUIET = "/v1/topics/quiet";
    private static final int PAGES = 30;
    private static final String PAGE = Clicks.TOPIC + "/partitions/0/messages?limit=1&offset=";

    @TempDir
    private Path directory;

    @Test
    void theSpaceOfOneTopicComesBackAndTheOtherKeepsItsMessages() throws Exception {
        Path data = directory.resolve("data");
        Path copy = directory.resolve("copy");
        try (RunningServer server = Launch.on(data)
                .with("log.segment.bytes=1048576")
                .with("memory.tables=16000000")
                .startReady()) {
            sendIds(server.client());
            Clicks.send(server.client());

            // when these changes are all the traffic
            server.client().delete(FLOOD).expect(200);
            server.client().put(Clicks.TOPIC, "{\"retention_bytes\":300000}").expect(200);

            // then
            Clicks.awaitFreed(data);
            File archive = data.resolve("partitions/2001/archive").toFile();
            Await.until(
                    () -> Stream.of(archive.listFiles())
                            .filter(file -> file.getName().endsWith(".sealed"))
                            .mapToLong(File::length)
                            .sum(),
                    bytes -> bytes < 400_000);
            assertReads(server.client());
            BackupProcess.copy(data, copy).done();
        }

        // and starts, copies and replays do without what has gone
        BackupProcess.verify(copy).done();
        BackupProcess.replay("--data", copy.toString()).done();
        try (RunningServer restored = Launch.on(copy).startReady()) {
            assertReads(restored.client());
        }
    }

    @Tag("release")
    @Tag("moves")
    @Test
    void aNodeThatWasAwayAndANewDiskGetTheKeptMessages() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_LOG_SEGMENT_BYTES", "1048576");
            cluster.run("start");
            cluster.client(1).put("/v1/topics/first", "{}").expect(201);
            cluster.run("kill", "3");
            Await.until(() -> cluster.client(1).put("/v1/topics/second", "{}").status() < 300);
            Clicks.send(cluster.client(1));
            cluster.client(1).delete(Clicks.TOPIC).expect(200);
            Clicks.awaitFreed(cluster.data(1));
            Clicks.awaitFreed(cluster.data(2));

            cluster.run("restart", "3");
            Clicks.assertOrders(cluster.client(3));
            cluster.run("replace", "2");
            Clicks.assertOrders(cluster.client(2));

            for (int node : cluster.nodes()) {
                Await.until(() -> Files.exists(cluster.data(node).resolve("partitions/2001/kept/catalog")));
            }
        }
    }

    /** Sends more ids than the memory holds, and one id of a quiet topic before each thousand. */
    private static void sendIds(Client http) {
        http.put(FLOOD, "{}").expect(201);
        http.put(QUIET, "{}").expect(201);
        for (int page = 0; page < PAGES; page++) {
            http.post(QUIET + "/messages", ids(page, 1)).expect(200);
            http.post(FLOOD + "/messages", ids(page * 1_000, 1_000)).expect(200);
        }
        http.post(FLOOD + "/messages", ids(500, 1_000)).has("/results/999/offset", "1499");
    }

    private static String ids(int from, int count) {
        return IntStream.range(from, from + count)
                .mapToObj(id -> "{\"message_id\":\"m" + id + "\"}")
                .collect(Collectors.joining(",", "{\"messages\":[", "]}"));
    }

    private static void assertReads(Client http) {
        Got again = http.post(QUIET + "/messages", ids(0, PAGES)).expect(200);
        for (int i = 0; i < PAGES; i++) {
            again.has("/results/" + i + "/offset", Integer.toString(i));
        }
        Clicks.assertOrders(http);
        http.get(PAGE + 0).expect(410).has("/first_offset", "59");
        http.get(PAGE + 59).has("/messages/0/size", "200000");
    }
}
