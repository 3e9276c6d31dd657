package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large messages, long transactions and their operators, with Kafka's Java clients. */
class KafkaLimitsIT {
    private static final TopicPartition LANE = new TopicPartition("files", 0);
    private static final String LARGE = "0123456789abcde".repeat(1_118_000);

    private final int port = Launch.freePort();
    private final String servers = "127.0.0.1:" + port;

    @Test
    void anOperatorAbortsALongTransactionAndTheLargestMessageSurvivesARestart(@TempDir Path directory)
            throws Exception {
        Launch launch = Launch.on(directory)
                .with("queue.port=" + port)
                .with("queue.transaction.seconds=3600")
                .with("memory.parts=requests=20%")
                .with("groups.queue.partitions=3");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                servers,
                "transactional.id",
                "job",
                "transaction.timeout.ms",
                3_600_000,
                "max.request.size",
                16 << 20);
        try (RunningServer node = launch.asProcess().startReady();
                Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            node.client()
                    .put("/v1/topics/files", "{\"config\":{\"max.message.bytes\":16777216}}")
                    .expect(201);
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("files", LARGE)).get();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("files", "stuck")).get();
            node.client()
                    .post("/v1/topics/files/messages", "{\"messages\":[{\"value\":\"last\"}]}")
                    .expect(200);

            var stuck = admin.describeProducers(List.of(LANE))
                    .all()
                    .get()
                    .get(LANE)
                    .activeProducers()
                    .get(0);
            assertEquals(2, stuck.currentTransactionStartOffset().orElseThrow());
            admin.abortTransaction(new AbortTransactionSpec(LANE, stuck.producerId(), (short) stuck.producerEpoch(), 0))
                    .all()
                    .get();
            assertThrows(RuntimeException.class, producer::commitTransaction);
        }
        try (RunningServer node = launch.startReady()) {
            readInAGroup(node);
        }
    }

    @Test
    void whateverIsBelowTheLimitOfItsTopicIsTakenAndReadAgain(@TempDir Path directory) throws Exception {
        List<String> sent = new ArrayList<>(Collections.nCopies(10, "h".repeat(150_000)));
        try (RunningServer node =
                        Launch.on(directory).with("queue.port=" + port).startReady();
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", servers));
                RawFetcher consumer = new RawFetcher(port)) {
            node.client()
                    .put(Clicks.TOPIC, "{\"config\":{\"max.message.bytes\":1000000}}")
                    .expect(201);
            String body = sent.stream()
                    .collect(Collectors.joining("\"},{\"value\":\"", "{\"messages\":[{\"value\":\"", "\"}]}"));
            node.client().post(Clicks.TOPIC + "/messages", body).expect(200);
            long time = 4_000_000_000_000L;
            String value = "k".repeat(17_000_000);
            for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
                Map<String, Object> settings =
                        Map.of("bootstrap.servers", servers, "compression.type", codec, "max.request.size", 20 << 20);
                try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                    producer.send(new ProducerRecord<>("clicks", 0, ++time, codec, value))
                            .get();
                    sent.add(value);
                }
            }

            assertTrue(sent.equals(consumer.readAll()));
            TopicPartition clicks = new TopicPartition("clicks", 0);
            var newest = admin.listOffsets(Map.of(clicks, OffsetSpec.forTimestamp(time)));
            assertEquals(13, newest.partitionResult(clicks).get().offset());
        }
    }

    private void readInAGroup(RunningServer node) throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                servers,
                "group.id",
                "g",
                "client.id",
                "reader",
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed");
        try (Admin admin = Admin.create(settings);
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("files"));
            List<String> values = new ArrayList<>();
            Await.until(
                    () -> {
                        consumer.poll(Duration.ofMillis(200)).forEach(one -> values.add(one.value()));
                        return values.size();
                    },
                    count -> count >= 2);
            assertTrue(List.of(LARGE, "last").equals(values));
            var member = admin.describeConsumerGroups(List.of("g"))
                    .all()
                    .get()
                    .get("g")
                    .members()
                    .iterator()
                    .next();
            assertEquals("reader /127.0.0.1", member.clientId() + " " + member.host());
            assertTrue(node.client().get("/v1/groups/g").body().contains("\"reader\""));
        }
    }
}
