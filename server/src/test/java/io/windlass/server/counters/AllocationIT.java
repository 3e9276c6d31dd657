package io.windlass.server.counters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.FreePort;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Redis;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The bytes that a real node allocates. One request is in flight at a time, so frames have a fixed size. Each test has
 * its own node, so that it counts no background work of another.
 */
@Tag("alone")
class AllocationIT {
    private static final int BATCH = 1_000;

    /** They outlast a burst of background work, which a dozen do not. */
    private static final int BATCHES = 120;

    private static final int PIPELINE = 16;
    private final int binaryPort = FreePort.next();
    private final int redisPort = FreePort.next();
    private final NodeThreads threads = new NodeThreads();

    private LocalNode node;
    private Client client;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        node = threads.start(data, "binary.port=" + binaryPort, "resp.port=" + redisPort, "log.segment.bytes=33554432");
        client = node.client();
        client.put("/v1/accounts/bank", Bodies.unstriped()).expect(201);
        client.put("/v1/accounts/shop", Bodies.account("customer")).expect(201);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aTransferInABinaryBatch() throws Throwable {
        try (BinaryBatches batches = new BinaryBatches(binaryPort, "bank", "shop")) {
            Cost.BINARY_TRANSFER_ALLOCATED.check(threads.allocated(BATCHES, () -> batches.send(BATCH)) / BATCH);
        }
    }

    @Test
    void aTransferInAJsonBatch() throws Throwable {
        Cost.JSON_TRANSFER_ALLOCATED.check(threads.allocated(BATCHES, () -> sendBatch("")) / BATCH);
    }

    @Test
    void aTransferWithADescriptionInAJsonBatch() throws Throwable {
        String description = "\"description\":\"Invoice 1234, thank you\",";
        Cost.DESCRIBED_TRANSFER_ALLOCATED.check(threads.allocated(BATCHES, () -> sendBatch(description)) / BATCH);
    }

    @Test
    void aSingleTransferWithItsFrame() throws Throwable {
        Cost.SINGLE_TRANSFER_ALLOCATED.check(threads.allocated(
                300, () -> client.post(Bodies.TRANSFER_PATH, transfer("")).expect(200)));
    }

    @Test
    void aChangeOfAScoreInAPipeline() throws Throwable {
        List<String> commands = IntStream.range(0, PIPELINE)
                .mapToObj(i -> "ZINCRBY board 7 user:" + i)
                .toList();
        try (Redis redis = new Redis(redisPort)) {
            Cost.ZINCRBY_ALLOCATED.check(threads.allocated(200, () -> redis.send(commands)) / PIPELINE);
            assertTrue(redis.send("ZSCORE board user:0").contains("1400"));
        }
    }

    /** The cost of a batch with a stream, less that of one without. */
    @Test
    void aStreamedEvent() throws Throwable {
        HttpRequest request = HttpRequest.newBuilder(client.base().resolve("/v1/events?from=now"))
                .header("Accept", "text/event-stream")
                .build();
        try (BinaryBatches batches = new BinaryBatches(binaryPort, "bank", "shop")) {
            double alone = threads.allocated(BATCHES, () -> batches.send(BATCH));
            try (Stream<String> lines = client.http()
                    .send(request, HttpResponse.BodyHandlers.ofLines())
                    .body()) {
                Iterator<String> events = lines.filter(line -> line.startsWith("data:") && line.contains("shop"))
                        .iterator();
                double streamed = threads.allocated(BATCHES, () -> {
                    batches.send(BATCH);
                    for (int i = 0; i < BATCH; i++) {
                        events.next();
                    }
                });
                Cost.STREAMED_EVENT_ALLOCATED.check((streamed - alone) / BATCH);
            }
        }
    }

    private void sendBatch(String members) {
        String body = Stream.generate(() -> transfer(members))
                .limit(BATCH)
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
        String answer = client.post("/v1/transfers/batch", body).expect(200).body();
        assertEquals(BATCH, answer.split("\"http_status\":20", -1).length - 1);
    }

    private static String transfer(String members) {
        return "{" + members
                + Bodies.transfer("bank", "shop", "0.01", UUID.randomUUID().toString())
                        .substring(1);
    }
}
