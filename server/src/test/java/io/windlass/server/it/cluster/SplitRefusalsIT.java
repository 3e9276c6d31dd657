package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.server.LocalNode;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A split that a node cannot carry out is refused with its cause, and changes nothing. */
class SplitRefusalsIT {
    private static final String MONEY = "money";
    private static final String QUEUE = "queue";

    @TempDir
    private Path data;

    @Test
    void aSplitNeedsFreeMemory() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of("systems=wallet"))) {
            Client http = node.client();
            http.put("/v1/accounts/a", "{\"currency\":\"USD\"}").expect(201);
            PartMemory series = node.memory().data(MemoryPart.SERIES);
            series.hold(node.memory().limit());

            refused(http, MONEY, 507, "free memory").has("/code", "storage-full");

            series.hold(-node.memory().limit());
            Splits.split(http, MONEY, 2);
        }
    }

    @Test
    void aSplitNeedsFreeDisk() throws IOException {
        long reserve = Files.getFileStore(data).getUsableSpace() / 2 * 3;
        try (LocalNode node = new LocalNode(data, List.of("systems=wallet", "disk.reserve.bytes=" + reserve))) {
            refused(node.client(), MONEY, 507, "free disk").has("/code", "storage-full");
        }
    }

    @Test
    void aQueueInKafkaGainsNoLogs() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of("systems=queue"))) {
            node.client().put("/v1/topics/jobs", "{}").expect(201);
        }
        String brokers = "kafka.servers=127.0.0.1:" + Launch.freePort();
        try (LocalNode node = new LocalNode(data, List.of("systems=queue", "queue.backend=kafka", brokers))) {
            refused(node.client(), QUEUE, 400, "add brokers to Kafka");
        }
    }

    private static Got refused(Client http, String group, int status, String cause) {
        Got got = Splits.request(http, group, 2).expect(status);
        assertTrue(got.at("/detail").contains(cause), got.body());
        assertEquals(1, Splits.count(http, group));
        return got;
    }
}
