package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions and compaction with Kafka's Java clients, against one node with three logs. */
class KafkaTransactionsIT {
    private static Path directory;
    private static String servers;
    private static RunningServer node;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException {
        int port = Launch.freePort();
        directory = temporary;
        servers = "127.0.0.1:" + port;
        node = Launch.on(directory.resolve("data"))
                .with("queue.port=" + port)
                .with("groups.queue.partitions=3")
                .with("log.segment.bytes=1048576")
                .startReady();
        admin = Admin.create(Map.of("bootstrap.servers", servers));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void onlyCommittedMessagesAndOffsetsCount() throws Exception {
        List<String> topics = List.of("t1", "t2", "t3", "t4", "t5");
        admin.createTopics(topics.stream()
                        .map(name -> new NewTopic(name, 1, (short) 1))
                        .toList())
                .all()
                .get();
        TopicPartition first = new TopicPartition("t1", 0);
        try (var producer = producer("transactional.id", "shop");
                var successor = producer("transactional.id", "shop");
                var reader = consumer("read_committed")) {
            producer.initTransactions();
            for (String value : List.of("aborted", "committed", "open")) {
                producer.beginTransaction();
                topics.forEach(topic -> send(producer, new ProducerRecord<>(topic, "k", value)));
                producer.sendOffsetsToTransaction(
                        Map.of(first, new OffsetAndMetadata(value.length())), new ConsumerGroupMetadata("shop"));
                producer.flush();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else if (value.equals("committed")) {
                    producer.commitTransaction();
                }
            }
            for (String topic : topics) {
                assertEquals(List.of("2 k=committed"), read(topic, "read_committed"));
                assertEquals(
                        List.of("committed"),
                        node.client()
                                .get("/v1/topics/" + topic + "/partitions/0/messages")
                                .json()
                                .findValuesAsText("value"));
            }
            assertEquals(List.of("0 k=aborted", "2 k=committed", "4 k=open"), read("t1", "read_uncommitted"));
            assertThrows(TimeoutException.class, () -> reader.committed(Set.of(first), Duration.ofMillis(500)));
            var described = admin.describeTransactions(List.of("shop"))
                    .description("shop")
                    .get();
            assertEquals(TransactionState.ONGOING, described.state());
            assertEquals(topics.size(), described.topicPartitions().size());
            assertEquals(
                    "shop",
                    admin.listTransactions()
                            .allByBrokerId()
                            .get()
                            .get(1)
                            .iterator()
                            .next()
                            .transactionalId());

            successor.initTransactions();

            assertThrows(ProducerFencedException.class, producer::commitTransaction);
            assertEquals(
                    "committed".length(),
                    reader.committed(Set.of(first)).get(first).offset());
            assertEquals(6, reader.endOffsets(Set.of(first)).get(first));
        }
    }

    @Test
    void compactionKeepsTheNewestValuesInEveryCodecAndGivesTheDiskBack() throws Exception {
        Map<String, String> config = Map.of(
                "cleanup.policy",
                "compact",
                "segment.ms",
                "100",
                "min.cleanable.dirty.ratio",
                "0",
                "delete.retention.ms",
                "0");
        admin.createTopics(List.of(new NewTopic("state", 1, (short) 1).configs(config)))
                .all()
                .get();
        List<String> expected = new ArrayList<>();
        try (var producer = producer("compression.type", "none")) {
            for (int i = 0; i < 300; i++) {
                send(producer, new ProducerRecord<>("state", "big" + i % 3, "x".repeat(100_000)));
            }
        }
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            try (var producer = producer("compression.type", codec)) {
                send(producer, new ProducerRecord<>("state", codec, "old"));
                IntStream.range(0, 3).forEach(i -> send(producer, new ProducerRecord<>("state", "big" + i, null)));
                var sent = producer.send(new ProducerRecord<>("state", codec, "new"));
                producer.flush();
                expected.add(sent.get().offset() + " " + codec + "=new");
            }
        }
        node.client()
                .post("/v1/topics/state/messages", "{\"messages\":[{\"key\":\"last\",\"value\":\"1\"}]}")
                .expect(200);
        expected.add("325 last=1");

        Await.until(
                () -> node.client()
                        .get("/v1/topics/state/partitions")
                        .json()
                        .at("/partitions/0/bytes")
                        .asLong(),
                bytes -> bytes < 10_000);
        Await.until(() -> read("state", "read_committed"), expected::equals);
        Await.until(() -> logFiles() <= 9);
    }

    /** The 30 MB fill 30 files. */
    private static long logFiles() {
        long files = 0;
        for (int log = 2001; log <= 2003; log++) {
            for (String folder : List.of("", "/kept")) {
                String[] names = directory
                        .resolve("data/partitions/" + log + folder)
                        .toFile()
                        .list((parent, name) -> name.endsWith(".log"));
                files += names == null ? 0 : names.length;
            }
        }
        return files;
    }

    private static KafkaProducer<String, String> producer(String setting, String value) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "linger.ms", 1_000, setting, value),
                new StringSerializer(),
                new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(String isolation) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        servers,
                        "isolation.level",
                        isolation,
                        "group.id",
                        "shop",
                        "enable.auto.commit",
                        false,
                        "fetch.max.wait.ms",
                        10),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static List<String> read(String topic, String isolation) {
        List<TopicPartition> lane = List.of(new TopicPartition(topic, 0));
        List<String> messages = new ArrayList<>();
        try (var consumer = consumer(isolation)) {
            consumer.assign(lane);
            consumer.seekToBeginning(lane);
            long end = consumer.endOffsets(lane).get(lane.get(0));
            Await.until(() -> {
                consumer.poll(Duration.ofMillis(20))
                        .forEach(one -> messages.add(one.offset() + " " + one.key() + "=" + one.value()));
                return consumer.position(lane.get(0)) >= end;
            });
        }
        return messages;
    }

    /** A failure shows when the message is missed. */
    private static void send(KafkaProducer<String, String> producer, ProducerRecord<String, String> message) {
        var _ = producer.send(message);
    }
}
