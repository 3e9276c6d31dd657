package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.WriteRequest;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A topic before the store keeps the samples that arrive while the store is down. */
@Tag("full")
class MetricsTopicIT {
    @TempDir
    private Path data;

    private static void send(Client http, byte[] value) {
        String message = "{\"messages\":[{\"encoding\":\"base64\",\"value\":\"%s\"}]}";
        http.post(
                        "/v1/topics/samples/messages",
                        message.formatted(Base64.getEncoder().encodeToString(value)))
                .expect(200);
    }

    private byte[] remoteWrite(String metric, double value) throws IOException {
        try (SampleStore agent = SampleStore.open(data.resolve("agent"), 9, () -> 0)) {
            SampleBatch batch = agent.batch();
            batch.series(Labels.of(Labels.METRIC, metric));
            batch.add(System.currentTimeMillis(), value);
            List<byte[]> parts = new ArrayList<>();
            WriteRequest.write(batch, parts::add);
            return Snappy.compress(parts.get(0));
        }
    }

    private static void awaitCommitted(Client http, int offset) {
        Await.until(
                () -> http.get("/v1/groups/windlass-metrics")
                        .json()
                        .at("/partitions/0/committed")
                        .asInt(),
                committed -> committed >= offset);
    }

    @Test
    void acknowledgedSamplesOutliveAKill() throws IOException {
        Launch launch = Launch.on(data.resolve("node")).with("metrics.queue.topic=samples");
        try (RunningServer node = launch.asProcess().startReady()) {
            Client http = node.client();
            http.put("/v1/topics/samples", "{\"partitions\":1}").expect(201);
            send(http, "load 1\n".getBytes(StandardCharsets.UTF_8));
            send(http, "<html>".getBytes(StandardCharsets.UTF_8));
            send(http, new byte[0]);
            send(http, remoteWrite("free", 2));
            awaitCommitted(http, 4);
            node.kill();
        }
        try (RunningServer node = launch.startReady()) {
            assertEquals(3, MetricsIT.await(node.client(), "load + free"));
        }
    }
}
