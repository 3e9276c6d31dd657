package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Kafka;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A move from a real broker by MirrorMaker, with its defaults and then by the manual. */
@Tag("release")
@Tag("kafka")
class KafkaMoveIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 1);
    private static final TopicPartition SCANS = new TopicPartition("scans", 0);
    private static final String LARGE = "x".repeat(2 << 20);

    private static final long TIME = System.currentTimeMillis();

    @TempDir
    private Path directory;

    @Test
    void theCheckFindsEachLossOfTheDefaultsAndTheManualsRecipeHasNone() throws Exception {
        int port = Launch.freePort();
        try (Kafka kafka = new Kafka(
                        directory.resolve("kafka"), Launch.freePort(), Launch.freePort(), "log.retention.ms=-1");
                RunningServer node = Launch.on(directory.resolve("data"))
                        .with("queue.port=" + port)
                        .startReady();
                Admin old = Admin.create(Map.of("bootstrap.servers", kafka.servers()))) {
            fill(kafka, old);
            String recipe = recipe(kafka.servers(), port);
            String file = Files.writeString(directory.resolve("mirror.properties"), recipe)
                    .toString();
            assertTrue(
                    check(file).refused(3, "not safe").output().contains("orders: it has 2 partitions in Kafka and 0"));

            String defaults = recipe.replaceAll("(?m)^(groups.exclude|sync.topic.configs|windlass.producer).*", "");
            mirrorUntil(
                    defaults,
                    () -> Files.readString(directory.resolve("mirror.log")).contains("RecordTooLarge"));
            String losses = check(file).refused(3, "not safe").output();
            assertTrue(losses.contains("orders: retention.ms is -1 in Kafka and 1209600000"), losses);
            assertTrue(losses.contains("partition scans-0: its last message"), losses);

            for (JsonNode topic : node.client().get("/v1/topics").json().path("topics")) {
                node.client()
                        .delete("/v1/topics/" + topic.path("topic").asText())
                        .expect(200);
            }
            VerbRun.of("kafka", "prepare", file).done();
            mirrorUntil(
                    recipe.replace("groups.exclude", "#"),
                    () -> VerbRun.of("kafka", "check", file, "--skip-groups", "connect-.*")
                                    .exit()
                            == 0);
            assertTrue(check(file).refused(3, "not safe").output().contains("connect-sink: it has no offset"));

            mirrorUntil(recipe, () -> check(file).exit() == 0);
            assertEquals(
                    "safe to switch: 3 topics and 2 groups agree\n",
                    check(file).done().output());
            node.client().get("/v1/topics/orders").has("/config/retention.ms", "-1");
            node.client().get("/v1/groups/connect-sink").has("/partitions/0/lag", "0");
            node.client()
                    .get("/v1/topics/scans/partitions/0/messages?offset=1&limit=1")
                    .has("/messages/0/size", "" + LARGE.length());

            old.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(7)))
                    .all()
                    .get();
            assertTrue(
                    check(file).refused(3, "not safe").output().contains("billing: it would go on at another message"));
            VerbRun.of("kafka", "check", file, "--skip-groups", "bill.*").done();
            assertFindsHoles(file);
        }
    }

    /** Both sides get the same last message after one that only Kafka gets. */
    private static void assertFindsHoles(String file) throws Exception {
        Properties mirror = new Properties();
        mirror.load(new StringReader(Files.readString(Path.of(file))));
        for (String side : List.of("kafka", "windlass")) {
            Map<String, Object> settings = Map.of("bootstrap.servers", mirror.get(side + ".bootstrap.servers"));
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                for (String topic : List.of("scans", "table")) {
                    for (String key : side.equals("kafka") ? List.of("old", "lost", "last") : List.of("old", "last")) {
                        producer.send(new ProducerRecord<>(topic, 0, TIME, key, "v"))
                                .get();
                    }
                }
            }
        }
        String holes = check(file).refused(3, "not safe").output();
        assertTrue(holes.contains("scans-0: the copy lacks the message at offset 7"), holes);
        assertTrue(holes.contains("table-0: the copy lacks the message at offset 4"), holes);
    }

    private static void fill(Kafka kafka, Admin old) throws Exception {
        NewTopic table = new NewTopic("table", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"));
        old.createTopics(List.of(new NewTopic("orders", 2, (short) 1), new NewTopic("scans", 1, (short) 1), table))
                .all()
                .get();
        // The large message passes Kafka's limit only while it is compressed.
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                kafka.servers(),
                "max.request.size",
                4_000_000,
                "compression.type",
                "gzip",
                "transactional.id",
                "shop");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int i = 0; i < 20; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", 1, "k" + i, "v" + i))
                        .get();
                if (i < 3) {
                    producer.send(new ProducerRecord<>(SCANS.topic(), i == 1 ? LARGE : "small " + i))
                            .get();
                }
                if (i == 0) {
                    producer.send(new ProducerRecord<>("table", "gone", "v")).get();
                    producer.send(new ProducerRecord<String, String>("table", "gone", null))
                            .get();
                }
                // The last message that counts lies far before the end.
                if (i < 12) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        for (String group : List.of("billing", "connect-sink")) {
            old.alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(40)))
                    .all()
                    .get();
        }
    }

    private static VerbRun check(String file) {
        return VerbRun.of("kafka", "check", file);
    }

    private static String recipe(String from, int port) throws IOException {
        return Files.readString(Project.root().resolve("server/manual/move-from-kafka.md"))
                        .split("```properties\n", 2)[1]
                        .split("```", 2)[0]
                        .replace("kafka-1:9092", from)
                        .replace("windlass-1:9092", "127.0.0.1:" + port)
                        .replace("factor = 3", "factor = 1")
                + "plugin.discovery = service_load\nscheduled.rebalance.max.delay.ms = 0\n";
    }

    private void mirrorUntil(String settings, Callable<Boolean> isDone) throws IOException {
        Path file = Files.writeString(directory.resolve("running.properties"), settings);
        Path log = directory.resolve("mirror.log");
        String program = Project.root().resolve("server/src/test/kafka/program").toString();
        Process mirror = new ProcessBuilder(
                        program,
                        "org.apache.kafka.connect.mirror.MirrorMaker",
                        file.toString(),
                        "--clusters",
                        "windlass")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Await.until(isDone);
        } finally {
            mirror.destroyForcibly().onExit().join();
            System.out.println(Files.readString(log) + check(file.toString()));
        }
    }
}
