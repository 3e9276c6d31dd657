package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unchanged clients of Kafka against one node with three logs. */
@Tag("full")
class KafkaConformanceIT {
    private static Path directory;
    private static String servers;
    private static Launch launch;
    private static RunningServer node;

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException {
        int port = Launch.freePort();
        directory = temporary;
        servers = "127.0.0.1:" + port;
        launch = Launch.on(directory.resolve("data"))
                .with("queue.port=" + port)
                .with("queue.advertised=localhost:" + port)
                .with("groups.queue.partitions=3");
        node = launch.startReady();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kcat-snappy", "kcat-lz4", "kcat-zstd", "kafkajs-2.2.4", "java-2.1.1", "java-4.1.0"})
    void aClientSendsAndReadsInAGroupThatHttpShares(String client) throws Exception {
        List<Integer> numbers = IntStream.rangeClosed(1, 100).boxed().toList();
        node.client().put("/v1/topics/" + client, "{\"partitions\":3}").expect(201);

        assertEquals(numbers, sorted(roundTrip(client)));

        assertEquals(
                List.of("0", "0", "0"),
                node.client().get("/v1/groups/" + client).json().findValuesAsText("lag"));
        assertEquals(
                numbers, sorted(poll("http-" + client, List.of(client)).json().findValuesAsText("value")));
    }

    @Test
    void aFetchDoesNotWaitForLogsWithoutMessages() throws Exception {
        List<String> topics = create("fetch", 6, 1);
        node.client().post("/v1/topics/fetch0/messages", "{\"messages\":[{}]}").expect(200);
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "fetch.max.wait.ms", 29_000);
        var texts = new StringDeserializer();
        var consumer = new KafkaConsumer<>(settings, texts, texts);
        try {
            consumer.assign(
                    topics.stream().map(topic -> new TopicPartition(topic, 0)).toList());
            consumer.assignment().forEach(lane -> consumer.seek(lane, 0));

            assertEquals(1, consumer.poll(Duration.ofSeconds(20)).count());
        } finally {
            consumer.close(Duration.ZERO);
        }
    }

    @Test
    void aBacklogInOnePartitionDoesNotWaitForAnEmptyOne() throws Exception {
        // given five batches of three messages in one of two partitions
        create("uneven", 1, 2);
        String three = String.join(",", Collections.nCopies(3, "{\"partition\":0}"));
        for (int batch = 0; batch < 5; batch++) {
            node.client()
                    .post("/v1/topics/uneven0/messages", "{\"messages\":[" + three + "]}")
                    .expect(200);
        }
        // when a consumer, which still holds a batch of that partition, asks only for the other
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", servers,
                "fetch.max.wait.ms", 29_000,
                "max.partition.fetch.bytes", 1,
                "max.poll.records", 1);
        var texts = new StringDeserializer();
        var consumer = new KafkaConsumer<>(settings, texts, texts);
        try {
            consumer.assign(List.of(new TopicPartition("uneven0", 0), new TopicPartition("uneven0", 1)));
            consumer.assignment().forEach(lane -> consumer.seek(lane, 0));
            // then
            for (int offset = 0; offset < 15; offset++) {
                assertEquals(1, consumer.poll(Duration.ofSeconds(20)).count(), "offset " + offset);
            }
        } finally {
            consumer.close(Duration.ZERO);
        }
    }

    @Test
    void largeBatchesWithoutAcknowledgementArriveAfterTheProducerHasClosed() throws Exception {
        create("large", 1, 1);
        send("0", Collections.nCopies(20, new ProducerRecord<>("large0", "x".repeat(1_048_000))));

        String path = "/v1/topics/large0/partitions/0/messages?limit=1&wait_ms=20000&offset=";
        for (int offset = 0; offset < 20; offset++) {
            assertEquals("1048000", node.client().get(path + offset).at("/messages/0/size"));
        }
    }

    @Test
    void unlimitedRetentionIsKept() throws Exception {
        try (Admin admin = admin()) {
            NewTopic kept = new NewTopic("kept", 1, (short) 1).configs(Map.of("retention.ms", "-1"));
            admin.createTopics(List.of(kept)).all().get();

            node.client().get("/v1/topics/kept").has("/retention_hours", "87600");
        }
    }

    @Test
    void clientsAreToldTheAdvertisedAddress() throws Exception {
        try (Admin admin = admin()) {
            assertEquals("localhost", admin.describeCluster().controller().get().host());
        }
    }

    @Test
    void aHundredTopicsWithTenPartitionsEachSurviveARestart() throws Exception {
        List<String> topics = create("many", 100, 10);
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            records.add(new ProducerRecord<>(topics.get(i / 10), i % 10, null, "x"));
        }
        send("all", records);

        node.terminate();
        node = launch.startReady();

        assertEquals(1_000, poll("many", topics).json().get("messages").size());
    }

    private static List<String> roundTrip(String client) throws Exception {
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        String script =
                Project.root().resolve("server/src/test/kafka/round-trip").toString();
        Process process = new ProcessBuilder("timeout", "180", script, client, servers, client)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        int status = process.waitFor();
        assertEquals(0, status, Files.readString(errors));
        return Files.readAllLines(output);
    }

    private static List<Integer> sorted(List<String> numbers) {
        return numbers.stream().map(Integer::valueOf).sorted().toList();
    }

    private static Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", servers));
    }

    private static List<String> create(String prefix, int count, int partitions) throws Exception {
        List<String> names = IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
        try (Admin admin = admin()) {
            admin.createTopics(names.stream()
                            .map(name -> new NewTopic(name, partitions, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
        return names;
    }

    private static void send(String acks, List<ProducerRecord<String, String>> records) throws Exception {
        var texts = new StringSerializer();
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "acks", acks);
        try (var producer = new KafkaProducer<>(settings, texts, texts)) {
            for (var sent : records.stream().map(producer::send).toList()) {
                sent.get();
            }
        }
    }

    private static Got poll(String group, List<String> topics) {
        String body = "{\"member\":\"m\",\"limit\":1000,\"topics\":[\"" + String.join("\",\"", topics) + "\"]}";
        return node.client().post("/v1/groups/" + group + "/poll", body).expect(200);
    }
}
