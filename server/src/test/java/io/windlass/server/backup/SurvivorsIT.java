package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.server.LocalNode;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers outlive a restore, and resume at the positions and offsets of writes that it has lost. */
@Tag("full")
class SurvivorsIT {
    private static final String MESSAGES = "/v1/topics/jobs/partitions/0/messages?offset=";

    @TempDir
    private Path place;

    @Test
    void aLostPositionIsNotGivenOutAgainByAnyRestoreOfItsBackup() throws IOException {
        String kept;
        String lost;
        try (LocalNode node = new LocalNode(place.resolve("data"), List.of())) {
            new Books(node.client()).open();
            kept = node.client().get("/v1/events").at("/cut");
            backUp("data", "copy");
            lost = pay(node.client(), "lost");
        }
        for (String name : List.of("first", "second")) {
            try (LocalNode node = new LocalNode(restore("copy", name), List.of())) {
                Client http = node.client();
                String before = Instant.now().toString();
                http.get("/v1/accounts/c0/balance?at_time=" + before)
                        .expect(200)
                        .has("/posted", "0.00");
                pay(http, name + "-1");
                String newest = pay(http, name + "-2");
                http.get("/v1/events?from=" + lost).expect(400).has("/code", "unknown-position");
                String events = http.get("/v1/events?from=" + kept).expect(200).body();
                assertTrue(events.contains(name + "-1") && events.contains(name + "-2"), events);
                http.get("/v1/accounts/c0/balance?at_position=" + lost)
                        .expect(400)
                        .has("/code", "unknown-position");
                http.get("/v1/accounts/c0/balance?at_time=" + before)
                        .expect(200)
                        .has("/posted", "0.00");
                lost = newest;
            }
            String replayed = VerbRun.of("replay", "--data", at(name)).done().output();
            assertTrue(Pattern.compile(" events=[0-9]{1,3} ").matcher(replayed).find(), replayed);
        }
    }

    @Test
    void aReaderAtALostOffsetGetsAllNewMessages() throws IOException {
        int port = FreePort.next();
        List<String> kafka = List.of("queue.port=" + port);
        try (LocalNode node = new LocalNode(place.resolve("data"), kafka)) {
            Client http = node.client();
            Await.until(() -> http.put("/v1/topics/jobs", "{\"partitions\":1}").status() < 300);
            send(http, "kept");
            backUp("data", "copy");
            send(http, "lost");
        }
        try (LocalNode node = new LocalNode(restore("copy", "again"), kafka);
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", "127.0.0.1:" + port, "auto.offset.reset", "none"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            Client http = node.client();
            send(http, "first");
            send(http, "second");
            http.get(MESSAGES + 2).has("/messages/0/value", "first").has("/messages/1/value", "second");
            http.get(MESSAGES + 0).has("/messages/0/value", "kept").has("/messages/1/value", "first");

            TopicPartition jobs = new TopicPartition("jobs", 0);
            consumer.assign(List.of(jobs));
            consumer.seek(jobs, 2);
            List<String> values = new ArrayList<>();
            Await.until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(one -> values.add(one.value()));
                return values.contains("second");
            });
            assertEquals(List.of("first", "second"), values);

            for (String value : List.of("kept", "first", "second")) {
                Got got = Await.until(
                        () -> http.post("/v1/groups/g/poll", "{\"member\":\"m\",\"topics\":[\"jobs\"],\"limit\":1}")
                                .expect(200),
                        found -> !found.at("/messages/0/value").isEmpty());
                String receipt = got.has("/messages/0/value", value).at("/messages/0/receipt");
                http.post("/v1/groups/g/ack", "{\"receipts\":[\"" + receipt + "\"]}")
                        .has("/counted", "1");
            }
        }
    }

    @Test
    @Tag("release")
    void allSystemsWorkBeyondTheGapAndSoDoTheirFiles() throws IOException {
        List<String> small = List.of(
                "groups.money.partitions=2",
                "ids.hot=100",
                "ids.sealed=200",
                "snapshot.bytes=1048576",
                "log.archive.days=0");
        List<MainFlow> flows = List.of(
                MainFlow.WALLET_ACROSS_PARTITIONS,
                MainFlow.PAYMENT,
                MainFlow.HOTEL,
                MainFlow.LEADERBOARD,
                MainFlow.PLACES,
                MainFlow.QUEUE);
        try (LocalNode node = new LocalNode(place.resolve("data"), small)) {
            flows.forEach(flow -> Await.untilAsserted(() -> flow.run(node.client(), "a")));
            new Books(node.client(), "till").open().pay(0, 50, 1);
            backUp("data", "copy");
        }
        try (LocalNode node = new LocalNode(restore("copy", "first"), small)) {
            Client http = node.client();
            flows.subList(0, flows.size() - 1).forEach(flow -> Await.untilAsserted(() -> flow.run(http, "b")));
            for (int from = 50; from < 8_000; from += 250) {
                new Books(http, "till").pay(from, from + 250, 200);
            }
            // The log of the queue is thinned across its gap.
            http.put("/v1/topics/dead", "{\"partitions\":1}").expect(201);
            for (int i = 0; i < 50; i++) {
                http.post("/v1/topics/dead/messages", "{\"messages\":[{\"value\":\"" + "x".repeat(100_000) + "\"}]}")
                        .expect(200);
            }
            http.delete("/v1/topics/dead").expect(200);
            Await.until(() -> place.resolve("first/partitions/2001/kept/catalog")
                            .toFile()
                            .exists()
                    && place.resolve("first/archive/partitions/1").toFile().exists());
        }
        VerbRun.of("replay", "--data", at("first"), "--verify").done();
        VerbRun.of("replay", "--data", at("first"), "--diff").done();
        backUp("first", "later");
        try (LocalNode node = new LocalNode(restore("later", "second"), small)) {
            Client http = node.client();
            flows.forEach(flow -> Await.untilAsserted(() -> flow.verify(http, "a")));
            new Books(http, "till").pay(50, 300, 200);
            assertEquals(8_050, new Books(http, "till").settled());
            http.get("/v1/events?from=1:1000,2:1000").expect(400).has("/code", "unknown-position");
            String events = http.get("/v1/events?from=1:5,2:5").expect(200).body();
            assertTrue(
                    Pattern.compile("\"position\":\"\\d:\\d{13}")
                            .matcher(events)
                            .find(),
                    events);
            http.get("/v1/accounts/till/statement").expect(200);
        }
    }

    private static String pay(Client http, String id) {
        return http.post("/v1/transfers", Bodies.transfer("bank", "c0", "1.00", id))
                .has("/status", "SUCCEEDED")
                .at("/position");
    }

    private static void send(Client http, String value) {
        http.post("/v1/topics/jobs/messages", "{\"messages\":[{\"value\":\"" + value + "\"}]}")
                .expect(200);
    }

    private void backUp(String data, String copy) {
        VerbRun.of("backup", "--data", at(data), "--to", at(copy)).done();
    }

    private Path restore(String copy, String data) {
        VerbRun.of("restore", "--from", at(copy), "--data", at(data)).done();
        return place.resolve(data);
    }

    private String at(String name) {
        return place.resolve(name).toString();
    }
}
