package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.disk.ClockNote;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.WallClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose system's clock steps. */
class ClockIT {
    private static final String CONFIRM = "/v1/cluster/clock";
    private static final String MESSAGES = "/v1/topics/orders/partitions/0/messages?offset=0";
    private static final String ORDER = "{\"messages\":[{\"value\":\"order\"}]}";
    private static final Duration MONTH = Duration.ofDays(30);

    private final WallClock clock = WallClock.onAnOrdinaryDay();

    @TempDir
    private Path data;

    @Test
    void aSingleNodeKeepsItsTimeUntilAnOperatorConfirmsAStep() throws IOException {
        try (RunningServer node = start()) {
            Client http = node.client();
            send(http, "orders", "{\"partitions\":1}");

            step(MONTH);
            node.awaitError("the system's clock has stepped by 259");
            assertTrue(http.get("/metrics").body().contains("windlass_clock_step_seconds 259"));
            awaitRetention(http);
            http.get(MESSAGES).has("/messages/0/value", "order");
            assertTrue(newKey(http).at("/created_at").startsWith("2027-01-13"));

            assertTrue(http.post(CONFIRM, "").expect(200).at("/time").startsWith("2027-02-12"));
            Await.until(() -> http.get(MESSAGES).status() == 410);
        }
    }

    @Test
    void afterALongStopDeletionWaitsAndSaysSo() throws IOException {
        try (RunningServer node = start()) {
            send(node.client(), "orders", "{\"partitions\":1}");
            Await.until(() -> new ClockNote(data).read().isPresent());
        }
        step(MONTH);
        try (RunningServer node = start()) {
            Client http = node.client();
            node.awaitError("deletion by age waits for an hour");
            assertTrue(http.get("/metrics").body().contains("windlass_clock_gap_seconds 259"));

            // The size limit still holds, and takes no more than it needs.
            http.put("/v1/topics/orders", "{\"retention_bytes\":1048576}").expect(200);
            String large = ORDER.replace("order", "x".repeat(400_000));
            for (int i = 0; i < 3; i++) {
                http.post("/v1/topics/orders/messages", large).expect(200);
            }
            Await.until(() -> http.get(MESSAGES).status() == 410);
        }
    }

    @Test
    void anOldBackupIsALongStop(@TempDir Path other) throws IOException {
        try (RunningServer node = start()) {
            send(node.client(), "orders", "{\"partitions\":1}");
        }
        VerbRun.of("backup", "--data", data.toString(), "--to", other + "/backup")
                .done();
        VerbRun.of("restore", "--from", other + "/backup", "--data", other + "/copy")
                .done();
        step(MONTH);

        try (RunningServer node = Launch.on(other.resolve("copy")).at(clock).startReady()) {
            assertFalse(node.client().get("/metrics").body().contains("windlass_clock_gap_seconds 0.0"));
            node.client().get(MESSAGES).has("/messages/0/value", "order");
        }
    }

    @Test
    void aLogThatIsAheadEndsTimeoutsAndKeepsMessages() throws IOException {
        try (RunningServer node = start()) {
            Client http = node.client();
            send(http, "orders", "{\"partitions\":1}");
            Await.until(() -> new ClockNote(data).read().isPresent());
        }
        step(MONTH);
        try (RunningServer node = start()) {
            Client http = node.client();
            send(http, "jobs", "{\"partitions\":1}");
            step(MONTH.negated());
            http.post(CONFIRM, "").expect(200);

            String poll = "{\"member\":\"m\",\"topics\":[\"jobs\"],\"share\":\"keys\",\"visible_seconds\":1}";
            Await.until(() ->
                    http.post("/v1/groups/g/poll", poll).expect(200).body().contains("\"order\""));
            Await.until(() ->
                    http.post("/v1/groups/g/poll", poll).expect(200).body().contains("\"order\""));

            http.get(MESSAGES).has("/messages/0/value", "order");
        }
    }

    private RunningServer start() throws IOException {
        return Launch.on(data).at(clock).startReady();
    }

    private void step(Duration time) {
        clock.set(clock.now().plus(time));
    }

    private static Got newKey(Client http) {
        return http.post("/v1/keys", "{\"name\":\"shop\",\"grants\":[\"read\"]}")
                .expect(201);
    }

    private static void send(Client http, String topic, String terms) {
        http.put("/v1/topics/" + topic, terms).expect(201);
        http.post("/v1/topics/" + topic + "/messages", ORDER).expect(200);
    }

    /** Waits until the retention has run, on a topic of its own. */
    private static void awaitRetention(Client http) {
        send(http, "clicks", "{\"partitions\":1,\"config\":{\"retention.ms\":\"1000\"}}");
        Await.until(() -> http.get(MESSAGES.replace("orders", "clicks")).status() == 410);
    }
}
