package io.windlass.perf.bench.sizes;

import io.vertx.core.buffer.Buffer;
import io.windlass.perf.bench.load.Http;
import io.windlass.perf.bench.load.Subject;
import java.time.Duration;
import java.time.Instant;

/** Messages of one topic that are due in a week. The request sends a plain message to that topic. */
public final class DelayedMessages implements Dataset {
    private static final String TOPIC = "/v1/topics/reminders";

    @Override
    public int size() {
        return 5_000_000;
    }

    @Override
    public void add(Subject node, int from, int to) {
        node.send("PUT", TOPIC, "{}");
        Instant due = Instant.now().plus(Duration.ofDays(7));
        FillRequests.postBatches(
                node,
                TOPIC + "/messages",
                "messages",
                from,
                to,
                item -> "{\"value\":\"reminder\",\"deliver_at\":\"" + due.plusMillis(item) + "\"}");
    }

    @Override
    public long count(Subject node) {
        return (long) node.meter("windlass_queue_delayed_messages");
    }

    @Override
    public Buffer request(int item) {
        return Http.request("POST", TOPIC + "/messages", "{\"messages\":[{\"value\":\"now\"}]}");
    }
}
