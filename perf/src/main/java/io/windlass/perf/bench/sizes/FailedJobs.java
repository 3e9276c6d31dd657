package io.windlass.perf.bench.sizes;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.perf.bench.load.BenchClient;
import io.windlass.perf.bench.load.Subject;
import java.util.List;
import java.util.stream.IntStream;

/** Jobs that one group has failed for good. The request lists ten of them. */
public final class FailedJobs implements Dataset {
    private static final String TOPIC = "/v1/topics/mail";
    private static final String GROUP = "/v1/groups/mailer";
    private static final String POLL = "{\"member\":\"w\",\"topics\":[\"mail\"],\"share\":\"messages\",\"limit\":500}";

    @Override
    public int size() {
        return 5_000_000;
    }

    @Override
    public void add(Subject node, int from, int to) {
        node.send("PUT", TOPIC, "{\"max_deliveries\":1}");
        FillRequests.postBatches(node, TOPIC + "/messages", "messages", from, to, item -> "{\"value\":\"newsletter\"}");
        BenchClient worker = BenchClient.local(node.address().port());
        for (List<String> receipts = poll(worker); !receipts.isEmpty(); receipts = poll(worker)) {
            JsonObject nack = JsonObject.of("receipts", receipts, "reason", "the mail server refuses connections");
            if (worker.send("POST", GROUP + "/nack", nack.encode()).status() != 200) {
                return;
            }
        }
    }

    @Override
    public long count(Subject node) {
        return (long) node.meter("windlass_queue_dead_letters");
    }

    @Override
    public Buffer request(int item) {
        return FillRequests.get(TOPIC + "/dead-letters?limit=10");
    }

    private static List<String> poll(BenchClient worker) {
        JsonArray messages =
                worker.send("POST", GROUP + "/poll", POLL).json().getJsonArray("messages", new JsonArray());
        return IntStream.range(0, messages.size())
                .mapToObj(i -> messages.getJsonObject(i).getString("receipt"))
                .toList();
    }
}
