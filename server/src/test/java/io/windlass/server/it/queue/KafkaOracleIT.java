package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.windlass.base.client.Await;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.it.harness.Kafka;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same seeded programs against Apache Kafka and a node. */
@Tag("release")
@Tag("kafka")
class KafkaOracleIT {
    private static final List<Integer> PORTS = new ArrayList<>();
    private static final List<Admin> ADMINS = new ArrayList<>();
    private static Kafka kafka;
    private static RunningServer node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        PORTS.addAll(List.of(Launch.freePort(), Launch.freePort()));
        kafka = new Kafka(directory.resolve("kafka"), PORTS.get(0), Launch.freePort());
        node = Launch.on(directory.resolve("node"))
                .with("queue.port=" + PORTS.get(1))
                .with("groups.queue.partitions=3")
                .startReady();
        PORTS.forEach(port -> ADMINS.add(Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port))));
        for (Admin admin : ADMINS) {
            admin.createTopics(List.of(new NewTopic(WireMember.TOPIC, 1, (short) 1)))
                    .all()
                    .get();
            // Kafka starts its coordinator on demand.
            admin.listConsumerGroupOffsets("any").all().get();
        }
    }

    @AfterAll
    static void stop() {
        ADMINS.forEach(Admin::close);
        kafka.close();
        node.close();
    }

    @Seeds(3)
    void groupsHaveTheSameMembersAndErrors(long seed) {
        var expected = WireMember.inThread(new GroupStory(PORTS.get(0), seed)::run);
        List<String> actual = new GroupStory(PORTS.get(1), seed).run();
        assertIterableEquals(expected.join(), actual);
    }

    @Seeds(4)
    void fetchesAgreeWhileTransactionsEndAndRecordsAreDeleted(long seed) throws Exception {
        List<Object> expected = transactions(0, seed);
        assertIterableEquals(expected, transactions(1, seed));
    }

    private static List<Object> transactions(int broker, long seed) throws Exception {
        Random random = new Random(seed);
        var lane = new TopicPartition("mixed" + seed, 0);
        List<Object> seen = new ArrayList<>();
        boolean[] isOpen = new boolean[2];
        try (WireProgram program = create(broker, lane.topic(), Map.of("segment.ms", "9000000000000"))) {
            for (int end = 0; end < 100; ) {
                int who = random.nextInt(3) - 1;
                if (who >= 0 && isOpen[who] && random.nextBoolean()) {
                    program.end(who, random.nextBoolean(), end++);
                    isOpen[who] = false;
                } else {
                    SimpleRecord[] records = records(random, 100);
                    program.produce(who, records);
                    end += records.length;
                    if (who >= 0) {
                        isOpen[who] = true;
                    }
                }
                if (random.nextInt(20) == 0) {
                    ADMINS.get(broker)
                            .deleteRecords(Map.of(lane, RecordsToDelete.beforeOffset(end / 3)))
                            .all()
                            .get();
                }
                for (int i = 0; i < 5; i++) {
                    seen.add(FetchShape.of(
                            program,
                            random.nextInt(4, 18),
                            random.nextInt(end + 2),
                            random.nextInt(1, 2_000),
                            random.nextBoolean()));
                }
            }
            seen.add(
                    ADMINS.get(broker).describeProducers(List.of(lane)).all().get().get(lane).activeProducers().stream()
                            .map(one -> program.who(one.producerId()) + " " + one.lastSequence() + " "
                                    + one.currentTransactionStartOffset())
                            .sorted()
                            .toList());
        }
        return seen;
    }

    /** Kafka ends an answer with a segment, so these fetches ask for one batch. */
    @Seeds(2)
    void fetchesAgreeAtEveryOffsetOfACompactedTopic(long seed) throws Exception {
        assertIterableEquals(compacted(0, seed), compacted(1, seed));
    }

    private static List<FetchShape> compacted(int broker, long seed) throws Exception {
        Random random = new Random(seed);
        var config = Map.of(
                "cleanup.policy",
                "compact",
                "segment.ms",
                "1000",
                "min.cleanable.dirty.ratio",
                "0",
                "max.message.bytes",
                "4000000");
        try (WireProgram program = create(broker, "compacted" + seed, config)) {
            for (int i = 0; i < 20; i++) {
                program.produce(-1, records(random, 1_000_000));
            }
            // The later timestamp makes Kafka begin a segment, and compact the one before it.
            program.produce(-1, new SimpleRecord(1_000_000, new byte[2], new byte[1]));
            long end = program.fetch(11, 0, 1, false).highWatermark();
            return Await.until(
                    () -> LongStream.range(0, end)
                            .mapToObj(offset -> FetchShape.of(program, 17, offset, 1, true))
                            .toList(),
                    KafkaOracleIT::isCompacted);
        }
    }

    /** Whether the four keys and the last one have one record each. */
    private static boolean isCompacted(List<FetchShape> all) {
        return all.stream()
                        .flatMap(one -> one.batches().stream())
                        .distinct()
                        .flatMapToInt(String::chars)
                        .filter(sign -> sign == ':')
                        .count()
                == 5;
    }

    private static SimpleRecord[] records(Random random, int bytesMax) {
        return random.ints(1 + random.nextInt(3), 0, 4)
                .mapToObj(key -> new SimpleRecord(1, new byte[] {(byte) key}, new byte[random.nextInt(bytesMax)]))
                .toArray(SimpleRecord[]::new);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addedPartitionsMakeAMemberReadAgainWhatItHasNotCommitted(boolean commits) throws Exception {
        List<String> expected = commits ? List.of("first", "last") : List.of("first", "first", "last");
        assertEquals(expected, readWhilePartitionsAreAdded(0, commits), "Kafka");
        assertEquals(expected, readWhilePartitionsAreAdded(1, commits), "the node");
    }

    private static List<String> readWhilePartitionsAreAdded(int broker, boolean commits) throws Exception {
        String topic = "widened-" + commits;
        create(broker, topic, Map.of()).close();
        Map<String, Object> settings = Map.ofEntries(
                Map.entry("bootstrap.servers", "127.0.0.1:" + PORTS.get(broker)),
                Map.entry("group.id", topic),
                Map.entry("auto.offset.reset", "earliest"),
                Map.entry("enable.auto.commit", "false"),
                Map.entry("metadata.max.age.ms", "200"));
        List<String> read = new ArrayList<>();
        try (var writer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            Callable<List<String>> poll = () -> {
                reader.poll(Duration.ofMillis(50)).forEach(one -> read.add(one.value()));
                return read;
            };
            reader.subscribe(List.of(topic));
            writer.send(new ProducerRecord<>(topic, 0, null, "first")).get();
            Await.until(poll, values -> values.contains("first"));
            ADMINS.get(broker)
                    .createPartitions(Map.of(topic, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            if (commits) {
                reader.commitSync();
            }
            Await.until(poll, values -> reader.assignment().size() == 2);
            writer.send(new ProducerRecord<>(topic, 0, null, "last")).get();
            return Await.until(poll, values -> values.contains("last"));
        }
    }

    private static WireProgram create(int broker, String name, Map<String, String> config) throws Exception {
        var topic = new NewTopic(name, 1, (short) 1).configs(new HashMap<>(config));
        topic.configs().put("retention.ms", "-1");
        return new WireProgram(
                PORTS.get(broker),
                name,
                ADMINS.get(broker).createTopics(List.of(topic)).topicId(name).get());
    }
}
