package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Expired messages free their disk space, and reads, copies and replays do without them. */
class RetentionIT {
    private static final String TOPIC = "/v1/topics/orders";
    private static final String PAGE = TOPIC + "/partitions/0/messages?limit=1&offset=";
    private static final Path LOG = Path.of("partitions", "2001", "00000000000000000001.log");

    /** Enough for two snapshots and two Raft snapshot positions after the first segment. */
    private static final int MESSAGES = 70;

    private static final int MESSAGE_BYTES = 1_000_000;

    @TempDir private Path directory;

    @Test
    void theFilesOfOldMessagesGoAndTheirOffsetsAreNamed() throws Exception {
        Path data = directory.resolve("data");
        Launch launch =
                Launch.on(data).with("log.segment.bytes=16777216").with("snapshot.bytes=16777216");
        try (RunningServer server = launch.startReady()) {
            Client http = server.client();
            http.put(TOPIC, "{\"partitions\":1,\"retention_bytes\":3000000}").expect(201);
            String value = "x".repeat(MESSAGE_BYTES);
            for (int i = 0; i < MESSAGES; i++) {
                String message = "{\"messages\":[{\"value\":\"" + i + value + "\"}]}";
                http.post(TOPIC + "/messages", message).expect(200);
            }
        }
        // when the log is looked at, which a start does
        Got kept;
        try (RunningServer server = launch.startReady()) {
            awaitEnd(server.client(), data.resolve(LOG));
            kept = server.client().get(PAGE + "earliest").expect(200);
            assertReads(server.client(), kept);
        }
        // then starts, copies and replays do without what has gone
        try (RunningServer server = launch.startReady()) {
            assertReads(server.client(), kept);
            Path copy = directory.resolve("copy");
            BackupProcess.copy(data, copy).done();
            BackupProcess.verify(copy).done();
            BackupProcess.replay("--data", copy.toString()).done();
            try (RunningServer restored = Launch.on(copy).startReady()) {
                assertReads(restored.client(), kept);
            }
        }
    }

    private static void assertReads(Client http, Got kept) {
        String first = kept.at("/messages/0/offset");
        http.get(PAGE + 0).expect(410).has("/first_offset", first);
        assertEquals(kept.at("/messages/0/crc"), http.get(PAGE + first).at("/messages/0/crc"));
    }

    private static void awaitEnd(Client http, Path file) {
        Await.until(() -> !Files.exists(file));
        http.get("/health/live").expect(200);
    }
}
