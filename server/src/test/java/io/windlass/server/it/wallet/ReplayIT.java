package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/replay} on the data of a node. */
class ReplayIT {
    private static final int TRANSFERS = 120;

    @TempDir
    private Path data;

    @Test
    void theLogAloneExplainsTheStateOfANode() throws Exception {
        Got then = null;
        Got digest;
        try (RunningServer server = Launch.on(data).with("snapshot.events=100").startReady()) {
            Client http = server.client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            http.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            for (int i = 0; i < TRANSFERS; i++) {
                http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "1.25", "t-" + i))
                        .expect(200);
                if (i == TRANSFERS / 2) {
                    then = http.get("/v1/accounts/alice/balance").expect(200);
                }
            }
            digest = http.get("/v1/audit/digest?partition=1").expect(200);
            assertEquals(0, server.terminate(), server::stderr);
        }

        BackupProcess replay = BackupProcess.replay("--data", data.toString()).done();
        assertEquals(digest.at("/position"), replay.value("position"));
        assertEquals(digest.at("/digest"), replay.value("digest"));
        assertEquals("0", replay.value("snapshots_different"));
        assertTrue(!replay.value("snapshots").equals("0"), replay::toString);

        BackupProcess diff =
                BackupProcess.replay("--data", data.toString(), "--diff").done();
        assertEquals("0", diff.value("different"));
        assertEquals(replay.value("digest"), diff.value("digest"));

        String time = then.at("/time");
        BackupProcess past =
                BackupProcess.replay("--data", data.toString(), "--to", time).done();
        assertTrue(past.output().contains("account_id,currency,kind,"), past::toString);
        assertTrue(past.output().contains("\r\nalice,"), past::toString);
        assertTrue(past.output().contains("," + then.at("/posted") + ","), past::toString);

        BackupProcess.replay("--data", data.toString(), "--to", "yesterday").refused(2, "usage");
        BackupProcess.replay("--data", data.resolve("x").toString()).refused(1, "no data");
    }
}
