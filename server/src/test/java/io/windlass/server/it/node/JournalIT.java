package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A power failure takes the page cache, which is played here by putting back the segments of an earlier moment. */
@Tag("full")
class JournalIT {
    private static final int ACCOUNTS = 12;

    @TempDir
    private Path data;

    @Test
    void theJournalRestoresAcknowledgedTransfersThatNoSegmentHas() throws Exception {
        Launch launch = Launch.on(data).with("groups.money.partitions=4").with("log.segment.bytes=1048576");
        Map<Path, byte[]> synced = new HashMap<>();
        try (RunningServer server = launch.asProcess().startReady()) {
            server.client().put("/v1/accounts/bank", Bodies.unstriped()).expect(201);
            for (int partition = 1; partition <= 4; partition++) {
                Path segment = data.resolve(PartitionFiles.log(partition).path(1));
                synced.put(segment, Files.readAllBytes(segment));
            }
            for (int i = 0; i < ACCOUNTS; i++) {
                server.client()
                        .put("/v1/accounts/a" + i, Bodies.account("customer"))
                        .expect(201);
                pay(server, i);
            }
            server.kill();
        }
        BackupProcess.replay("--data", data.toString(), "--diff").done();
        for (Map.Entry<Path, byte[]> segment : synced.entrySet()) {
            Files.write(segment.getKey(), segment.getValue());
        }

        BackupProcess.replay("--data", data.toString()).refused(1, "start the node once");
        try (RunningServer server = launch.startReady()) {
            for (int i = 0; i < ACCOUNTS; i++) {
                assertTrue(pay(server, i).isReplay());
                server.client()
                        .get("/v1/accounts/a" + i + "/balance")
                        .expect(200)
                        .has("/posted", "1.00");
            }
            assertEquals(0, server.terminate(), server::stderr);
        }
        assertEquals(0, data.resolve("journal").toFile().list().length);
    }

    private static Got pay(RunningServer server, int account) {
        String body = Bodies.transfer("bank", "a" + account, "1.00", "t-" + account);
        return Await.until(() -> server.client().post(Bodies.TRANSFER_PATH, body), got -> got.status() == 200);
    }
}
