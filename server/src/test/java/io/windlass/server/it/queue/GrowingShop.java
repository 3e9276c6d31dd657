package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Clients of Kafka and HTTP that work on the topic {@code orders} while the queue gains logs. */
final class GrowingShop implements AutoCloseable {
    static final String ORDERS = "/v1/topics/orders";

    private final Admin admin;
    private final KafkaProducer<String, String> open;
    private final KafkaConsumer<String, String> reader;
    private final String servers;
    private final List<String> sent = new ArrayList<>();
    private final List<String> read = new ArrayList<>();
    private int partitions = 2;

    /** Leaves a transaction open, and a member in its group. */
    GrowingShop(Client http, int kafkaPort) throws Exception {
        servers = "127.0.0.1:" + kafkaPort;
        Await.until(() -> http.put(ORDERS, "{\"partitions\":2}").status() < 300);
        admin = Admin.create(Map.of("bootstrap.servers", servers));
        open = producer("open");
        reader = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        servers,
                        "group.id",
                        "shipping",
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        "false",
                        "isolation.level",
                        "read_committed",
                        "metadata.max.age.ms",
                        "200",
                        "heartbeat.interval.ms",
                        "200"),
                new StringDeserializer(),
                new StringDeserializer());
        reader.subscribe(List.of("orders"));
        send(http);
        readAll(http);
        begin();
    }

    /** Opens a transaction in all partitions. */
    void begin() throws Exception {
        open.beginTransaction();
        produce(open, sent);
    }

    private KafkaProducer<String, String> producer(String id) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "transactional.id", id, "transaction.timeout.ms", "600000"),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private void produce(KafkaProducer<String, String> producer, List<String> values) throws Exception {
        for (int partition = 0; partition < partitions; partition++) {
            String value = UUID.randomUUID().toString();
            producer.send(new ProducerRecord<>("orders", partition, null, value))
                    .get();
            values.add(value);
        }
    }

    /** One request with a message for each partition. */
    void send(Client http) {
        List<String> messages = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            sent.add("m" + sent.size());
            messages.add("{\"partition\":%d,\"value\":\"%s\",\"message_id\":\"%<s\"}"
                    .formatted(partition, sent.get(sent.size() - 1)));
        }
        http.post(ORDERS + "/messages", "{\"messages\":" + messages + "}").expect(200);
    }

    /** Adds partitions, writes to all in the open transaction and in one that aborts, and commits. */
    void widen(Client http, int count) throws Exception {
        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(count)))
                .all()
                .get();
        partitions = count;
        produce(open, sent);
        try (KafkaProducer<String, String> other = producer("other")) {
            other.beginTransaction();
            produce(other, new ArrayList<>());
            other.abortTransaction();
        }
        send(http);
        open.commitTransaction();
        readAll(http);
        http.post(
                        ORDERS + "/messages",
                        "{\"messages\":[{\"partition\":%d,\"value\":\"m0\",\"message_id\":\"m0\"}]}"
                                .formatted(count - 1))
                .expect(200)
                .has("/results/0/partition", "0")
                .has("/results/0/offset", "0");
    }

    /** The member reads each message once, and all logs have its offsets. */
    void readAll(Client http) throws Exception {
        Await.until(() -> {
            poll();
            return read.size() >= sent.size();
        });
        assertEquals(sorted(sent), sorted(read));
        assertEquals(
                partitions,
                admin.listConsumerGroupOffsets("shipping")
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .size());
        assertEquals(
                partitions,
                http.get("/v1/groups/shipping")
                        .expect(200)
                        .json()
                        .findValues("committed")
                        .size());
    }

    /** Commits each poll: added partitions rebalance the group, which then goes on from its committed offsets. */
    private void poll() {
        // Without offsets, the client leaves out a partition whose new leader it still has to ask.
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        reader.poll(Duration.ofMillis(50)).forEach(one -> {
            read.add(one.value());
            next.put(new TopicPartition(one.topic(), one.partition()), new OffsetAndMetadata(one.offset() + 1));
        });
        reader.commitSync(next);
    }

    /** A new group reads all by HTTP. */
    void assertKept(Client http) {
        String poll = "/v1/groups/" + UUID.randomUUID() + "/poll";
        List<String> polled = new ArrayList<>();
        Await.until(() -> {
            polled.addAll(http.post(poll, "{\"member\":\"m\",\"topics\":[\"orders\"],\"auto_ack\":true}")
                    .json()
                    .findValuesAsText("value"));
            return polled.size() >= sent.size();
        });
        assertEquals(sorted(sent), sorted(polled));
    }

    /** The brokers that lead a topic's partitions. */
    Set<Integer> leaders(String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
                .map(one -> one.leader().id())
                .collect(Collectors.toSet());
    }

    private static List<String> sorted(List<String> values) {
        return values.stream().sorted().toList();
    }

    @Override
    public void close() {
        reader.close();
        open.close();
        admin.close();
    }
}
