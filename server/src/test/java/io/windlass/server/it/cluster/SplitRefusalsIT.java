package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.ports.MemoryPool;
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
import java.util.concurrent.atomic.AtomicInteger;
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
            MemoryPool pool = node.memory().pool(MemoryPart.SERIES);
            pool.acquire(node.memory().limit());

            refused(http, MONEY, 507, "free memory").has("/code", "storage-full");

            pool.release(node.memory().limit());
            Splits.split(http, MONEY, 2);
        }
    }

    @Test
    void theChildrenOfMoneyMustFitIntoTheirMemory() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of("systems=wallet", "memory.tables=8000000"))) {
            Client http = node.client();
            int opened = 0;
            String account = "{\"currency\":\"USD\",\"metadata\":{\"a\":\"%s\",\"b\":\"%<s\",\"c\":\"%<s\"}}"
                    .formatted("n".repeat(1_000));

            while (http.post("/v1/cluster/partitions?dry_run=true", "{\"group\":\"money\",\"count\":2}")
                            .status()
                    == 200) {
                for (int i = 0; i < 20; i++) {
                    http.put("/v1/accounts/a" + opened++, account).expect(201);
                }
            }

            refused(http, MONEY, 507, "may be full").has("/code", "storage-full");
            assertTrue(opened > 0);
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
    void aLogOfTheQueueMustFitIntoItsNewShare() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of("systems=queue", "memory.tables=16000000"))) {
            Client http = node.client();
            http.put("/v1/topics/jobs", "{}").expect(201);
            AtomicInteger sends = new AtomicInteger();
            String messages = "{\"messages\":[{}" + ",{}".repeat(499) + "]}";

            Await.until(() -> {
                http.post("/v1/topics/jobs/messages", messages, "Idempotency-Key", "k" + sends.incrementAndGet())
                        .expect(200);
                return http.post("/v1/cluster/partitions?dry_run=true", "{\"group\":\"queue\",\"count\":2}")
                                .status()
                        != 200;
            });

            refused(http, QUEUE, 507, "its new share").has("/code", "storage-full");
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
