package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Kafka;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.metrics.MetricsIT;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka receives every event despite its own outages and the node's; clients notice nothing. */
@Tag("release")
@Tag("kafka")
class KafkaIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TOPIC = "windlass-events";
    private static final String MONEY = "money";
    private static final String SCORES = "/v1/leaderboards/chess/scores";

    @TempDir
    private Path directory;

    @Test
    void everyScoreArrivesWhateverStopsMeanwhile() throws Exception {
        try (Kafka kafka = new Kafka(directory.resolve("kafka"), Launch.freePort(), Launch.freePort())) {
            Launch launch = Launch.on(directory.resolve("node")).with("kafka.servers=" + kafka.servers());
            Map<String, Long> expected = new TreeMap<>();
            try (RunningServer node = launch.asProcess().startReady()) {
                node.client().post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
                play(node.client(), 1, 20, expected);
                kafka.read(TOPIC, 20);
                awaitAdvance(node.client());
                // when Kafka is gone, players go on
                kafka.kill();
                play(node.client(), 21, 40, expected);
                // and when the node dies before Kafka is back, the next one knows what is missing
                node.kill();
            }
            kafka.start();
            try (RunningServer node = launch.startReady()) {
                assertEquals(expected, heard(kafka, expected.size()));
                play(node.client(), 41, 50, expected);
                assertEquals(expected, heard(kafka, expected.size()));
                // what had been noted before the kill did not come again
                long first = kafka.read(TOPIC, expected.size()).stream()
                        .filter(record -> record.key().equals("chess/u1"))
                        .count();
                assertEquals(1, first);
            }
        }
    }

    @Test
    void eachAccountHearsOfItsMoneyInOrder() throws Exception {
        try (Kafka kafka = new Kafka(directory.resolve("kafka"), Launch.freePort(), Launch.freePort())) {
            Launch launch = Launch.on(directory.resolve("node"))
                    .with("kafka.servers=" + kafka.servers())
                    .with("wallet.topic=" + MONEY);
            try (RunningServer node = launch.asProcess().startReady()) {
                node.client()
                        .put("/v1/accounts/bank", Bodies.account("external"))
                        .expect(201);
                node.client()
                        .put("/v1/accounts/alice", Bodies.account("customer"))
                        .expect(201);
                pay(node.client(), 1, 10);
                assertEquals(balances(0, 10), heardBy("alice", kafka, 11));
                kafka.kill();
                pay(node.client(), 11, 20);
                node.kill();
            }
            kafka.start();
            try (RunningServer node = launch.startReady()) {
                pay(node.client(), 21, 22);
                assertEquals(balances(0, 22), heardBy("alice", kafka, 23));
            }
        }
    }

    @Test
    void locationsAndSamplesHaveTopicsOfTheirOwn() throws Exception {
        try (Kafka kafka = new Kafka(directory.resolve("kafka"), Launch.freePort(), Launch.freePort());
                RunningServer node = Launch.on(directory.resolve("node"))
                        .with("kafka.servers=" + kafka.servers())
                        .with("metrics.kafka.topic=samples")
                        .with("friends.history.topic=locations")
                        .startReady()) {
            kafka.write("samples", "load 7");
            assertEquals(7, MetricsIT.await(node.client(), "load"));

            node.client()
                    .post(
                            "/v1/locations",
                            "{\"locations\":[{\"user\":\"ann\",\"latitude\":37.5,"
                                    + "\"longitude\":127,\"time\":\"2026-01-01T09:00:00Z\"}]}")
                    .expect(200);
            ConsumerRecord<String, String> record = kafka.read("locations", 1).get(0);
            assertEquals("ann", record.key());
            assertEquals(
                    "{\"tenant\":0,\"user\":\"ann\",\"latitude\":37.5,\"longitude\":127,"
                            + "\"time\":\"2026-01-01T09:00:00.000000000Z\",\"accuracy_m\":0}",
                    record.value());

            // The producer gives up on a record after ten seconds, but the node must not.
            int logged = node.stderr().length();
            kafka.kill();
            node.client()
                    .post("/v1/locations", "{\"locations\":[{\"user\":\"ben\",\"latitude\":1,\"longitude\":2}]}")
                    .expect(200);
            Await.untilAsserted(() -> assertTrue(node.stderr().substring(logged).contains("locations are buffered")));
            assertTrue(node.client().get("/metrics").body().contains("locations_total{result=\"unsent\"} 0"));
            kafka.start();
            Await.untilAsserted(() -> assertTrue(kafka.read("locations", 2).stream()
                    .anyMatch(one -> one.key().equals("ben"))));
        }
    }

    @Test
    void aNodeStartsWhenTheNameOfKafkaDoesNotResolve() throws Exception {
        Launch launch = Launch.on(directory).with("kafka.servers=no-such-host.invalid:9092");
        try (RunningServer node = launch.startReady()) {
            node.awaitError("Kafka is unreachable");
            node.client().post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
            play(node.client(), 1, 20, new TreeMap<>());
            assertEquals(
                    1,
                    node.stderr().lines().filter(line -> line.contains("Kafka")).count());
        }
    }

    private static void pay(Client client, int from, int to) {
        for (int i = from; i <= to; i++) {
            client.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "1.00", "t-" + i))
                    .expect(200);
        }
    }

    private static List<String> balances(int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(units -> units + ".00").toList();
    }

    /**
     * Waits for the expected records of an account, and returns their balances in order, without
     * duplicates.
     */
    private static List<String> heardBy(String account, Kafka kafka, int count) throws IOException {
        List<String> heard = List.of();
        for (int wanted = count; heard.size() < count; wanted++) {
            SortedMap<Long, String> byPosition = new TreeMap<>();
            for (ConsumerRecord<String, String> record : kafka.read(MONEY, wanted)) {
                JsonNode event = JSON.readTree(record.value());
                long sequence = Long.parseLong(event.at("/position").asText().substring(2));
                if (record.key().equals(account) && (byPosition.isEmpty() || sequence > byPosition.lastKey())) {
                    byPosition.put(sequence, balance(event, account));
                }
            }
            heard = List.copyOf(byPosition.values());
        }
        return heard;
    }

    private static String balance(JsonNode event, String account) {
        for (JsonNode balance : event.at("/data/balances")) {
            if (balance.at("/account_id").asText().equals(account)) {
                return balance.at("/posted").asText();
            }
        }
        throw new AssertionError("no balance of " + account + " in " + event);
    }

    private static void play(Client client, int from, int to, Map<String, Long> expected) {
        for (int player = from; player <= to; player++) {
            String body = "{\"user\":\"u%d\",\"delta\":%d}".formatted(player, player);
            Got got = client.post(SCORES, body).expect(200);
            expected.put(got.at("/position") + " chess/u" + player, (long) player);
        }
    }

    /** Returns when the node has logged how far Kafka is. */
    private static void awaitAdvance(Client client) {
        String line = "windlass_events_total{partition=\"1001\",type=\"Advanced\"} ";
        Await.until(
                () -> {
                    String meters = client.get("/metrics").expect(200).body();
                    int at = meters.indexOf(line) + line.length();
                    return meters.substring(at, meters.indexOf('\n', at));
                },
                told -> !told.equals("0.0"));
    }

    /** Score by position and key. What comes twice has to be the same. */
    private static Map<String, Long> heard(Kafka kafka, int count) throws IOException {
        Map<String, Long> heard = new TreeMap<>();
        for (int wanted = count; heard.size() < count; wanted++) {
            List<ConsumerRecord<String, String>> records = kafka.read(TOPIC, wanted);
            for (ConsumerRecord<String, String> record : records) {
                JsonNode event = JSON.readTree(record.value());
                assertEquals("Scored", event.at("/type").asText());
                String key = event.at("/position").asText() + " " + record.key();
                long score = event.at("/data/score").asLong();
                Long before = heard.put(key, score);
                assertTrue(before == null || before == score, key);
            }
        }
        return heard;
    }
}
