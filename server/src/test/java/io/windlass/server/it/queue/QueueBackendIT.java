package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Kafka;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP paths of the queue in front of a real Kafka. */
@Tag("release")
@Tag("kafka")
class QueueBackendIT {
    private static Kafka kafka;
    private static Admin admin;
    private static RunningServer node;
    private static Client http;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        kafka = new Kafka(directory.resolve("kafka"), Launch.freePort(), Launch.freePort());
        node = Launch.on(directory.resolve("node"))
                .with("queue.backend=kafka")
                .with("groups.queue.partitions=2")
                .with("kafka.servers=" + kafka.servers())
                .startReady();
        http = node.client();
        admin = Admin.create(Map.of("bootstrap.servers", kafka.servers(), "default.api.timeout.ms", 180_000));
        // Returns when the broker and its group coordinator are up.
        admin.listConsumerGroupOffsets("any").all().get();
    }

    @AfterAll
    static void stop() {
        kafka.close();
        admin.close(Duration.ZERO);
        node.close();
    }

    @Test
    void topicsAreMadeChangedAndRemovedInKafka() throws Exception {
        String path = "/v1/topics/terms";
        http.put(path, "{\"partitions\":2}").expect(201);
        http.put(path, "{\"partitions\":3,\"retention_hours\":2,\"max_deliveries\":7}")
                .expect(200);

        assertTrue(admin.listTopics().names().get().contains("terms"));
        http.get(path).has("/partitions", "3").has("/retention_hours", "2").has("/max_deliveries", "7");
        http.get("/v1/topics?cursor=term").has("/topics/0/topic", "terms");
        http.put(path, "{\"partitions\":1}").has("/code", "partitions-cannot-shrink");
        http.delete(path).expect(200);
        http.get(path).expect(404);
        http.post(path + "/messages", "{\"messages\":[{}]}").expect(404);
    }

    @Test
    void readsTakeTheParametersOfConsistencyThatTheEmbeddedQueueTakes() throws Exception {
        String topic = topic("fresh", "a");

        for (String path : List.of("/v1/topics", topic, topic + "/partitions", topic + "/dead-letters")) {
            http.get(path + "?consistency=strong").expect(200);
        }
        http.get(topic + "/partitions/0/messages?consistency=session&position=1:0")
                .has("/messages/0/value", "a");
    }

    @Test
    void messagesLieInKafkaAndAreReadByOffsetKeyAndLongPoll() throws Exception {
        String read = topic("plain", "a", "b") + "/partitions/0/messages";

        assertEquals("b", kafka.read("plain", 2).get(1).value());
        http.get(read + "?key=b").has("/messages/0/offset", "1").has("/messages/0/headers/h", "b");
        http.get(read + "?time=2020-01-01T00:00:00Z&limit=1").has("/next_offset", "1");
        var waiting = http.startGet(read + "?offset=2&wait_ms=25000", "Accept", "*/*");
        send("plain", "c");
        waiting.get().has("/messages/0/value", "c");
        admin.deleteRecords(Map.of(new TopicPartition("plain", 0), RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
        http.get(read + "?offset=0").expect(410).has("/first_offset", "1");
        http.get("/v1/topics/plain/partitions").has("/partitions/0/end_offset", "3");
        poll("plain").has("/messages/0/value", "b");
    }

    @Test
    void aGroupContinuesAtItsOffsetInKafkaAndHasDeadLetters() throws Exception {
        String letters = topic("jobs", "a", "b", "c") + "/dead-letters";
        TopicPartition lane = new TopicPartition("jobs", 0);
        admin.alterConsumerGroupOffsets("jobs", Map.of(lane, new OffsetAndMetadata(1)))
                .all()
                .get();

        poll("jobs").has("/messages/0/value", "b").has("/messages/1/value", "c");
        http.post("/v1/groups/jobs/ack", "{\"receipts\":[\"jobs-0-1-1\"]}").has("/counted", "1");

        assertEquals(
                2,
                admin.listConsumerGroupOffsets("jobs")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(lane)
                        .offset());
        http.get("/v1/groups/jobs").has("/partitions/0/lag", "1");
        http.post("/v1/groups/jobs/nack", "{\"receipts\":[\"jobs-0-2-1\"]}").has("/counted", "1");
        http.get(letters).has("/messages/0/value", "c");
        http.post(letters + "/redrive", "{\"reason\":\"mended\"}").has("/redriven", "1");
        poll("jobs").has("/messages/0/value", "c");
        http.post(
                        "/v1/groups/jobs/offsets",
                        "{\"offsets\":[{\"topic\":\"jobs\",\"partition\":0," + "\"offset\":\"earliest\"}]}")
                .expect(200);
        poll("jobs").has("/messages/0/value", "a");
    }

    @Test
    void aGroupSkipsAbortedTransactionsAndTheirMarkers() {
        topic("gaps");
        StringSerializer texts = new StringSerializer();
        Map<String, Object> settings = Map.of("bootstrap.servers", kafka.servers(), "transactional.id", "t");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings, texts, texts)) {
            producer.initTransactions();
            producer.beginTransaction();
            var sent = producer.send(new ProducerRecord<>("gaps", "aborted"));
            producer.flush();
            assertTrue(sent.isDone());
            producer.abortTransaction();
        }
        send("gaps", "kept");

        poll("gaps").has("/messages/0/value", "kept");
    }

    @Test
    void aStreamTellsNewMessages() throws Exception {
        var stream = http.base().resolve(topic("news", "old") + "/live").toURL().openConnection();
        stream.setRequestProperty("Accept", "text/event-stream");
        stream.setReadTimeout(60_000);
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(stream.getInputStream(), StandardCharsets.UTF_8))) {
            send("news", "new");

            String first = lines.lines()
                    .limit(20)
                    .filter(line -> line.contains("\"value\""))
                    .findFirst()
                    .orElseThrow();
            assertTrue(first.contains("\"value\":\"new\""), first);
        }
    }

    @Test
    void aPromiseThatKafkaCannotKeepIsRefused() {
        Got got = http.post("/v1/topics/any/messages", "{\"messages\":[{\"message_id\":\"m\"}]}");

        assertTrue(got.expect(400).body().contains("queue.backend=embedded"), got.body());
    }

    private static String topic(String name, String... values) {
        http.put("/v1/topics/" + name, "{\"max_deliveries\":1}").expect(201);
        List.of(values).forEach(value -> send(name, value));
        return "/v1/topics/" + name;
    }

    private static void send(String topic, String value) {
        String body = "{\"messages\":[{\"key\":\"X\",\"value\":\"X\",\"headers\":{\"h\":\"X\"}}]}";
        http.post("/v1/topics/" + topic + "/messages", body.replace("X", value)).expect(200);
    }

    /** Polls a topic in the group of the same name. */
    private static Got poll(String topic) {
        return http.post(
                        "/v1/groups/" + topic + "/poll",
                        "{\"member\":\"m\",\"wait_ms\":15000,\"topics\":[\"" + topic + "\"]}")
                .expect(200);
    }
}
