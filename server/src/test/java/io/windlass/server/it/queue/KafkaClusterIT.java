package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.endpoint.Route;
import io.windlass.server.it.harness.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that are written for Kafka go on when the node that decides is killed. */
@Tag("release")
@Tag("recovery")
class KafkaClusterIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int QUEUE = 2001 + Route.of(0, "orders").partition(3).orElseThrow();
    private static final int KEYS = 10;
    private static final int ENOUGH = 300;

    @TempDir
    private Path directory;

    /** The messages of each partition, by offset. */
    private final Map<Integer, TreeMap<Long, String>> found = new TreeMap<>();

    @Test
    void aKillUnderLoadLosesNoAcknowledgedMessageAndKeepsTheOrder() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_CLUSTER_QUEUE", "1");
            cluster.run("start");
            cluster.client(2).put("/v1/topics/orders", "{\"partitions\":4}").expect(201);
            awaitThreeLeaders(cluster);
            Load load = new Load(servers(cluster, cluster.nodes()));
            try (KafkaConsumer<String, String> reader = consumer(cluster, cluster.nodes())) {
                // given a writer and a reader in the middle of their work
                reader.subscribe(List.of("orders"));
                load.start();
                load.before.await();
                read(reader, ENOUGH);
                reader.commitSync();
                // when the node that decides is killed
                int leader = cluster.leader(1, QUEUE);
                cluster.run("kill", Integer.toString(leader));
                load.killed = true;
                assertTrue(load.after.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
                load.end();
                // then every message is where its writer was told, once and in order
                read(reader, load.acknowledged.size());
                load.acknowledged.forEach(
                        (value, at) -> assertEquals(value, found.get(at.lane).get(at.offset), at::toString));
                found.values().forEach(KafkaClusterIT::assertInOrder);
                // and every node that is left tells how far the group has read
                reader.commitSync();
                Set<TopicPartition> lanes = reader.assignment();
                for (int node : cluster.nodes()) {
                    if (node != leader) {
                        assertEquals(load.acknowledged.size(), committed(cluster, node, lanes));
                    }
                }
            }
        }
    }

    /** Waits until the metadata names each node as the leader of some of twelve topics. */
    private static void awaitThreeLeaders(Cluster cluster) throws Exception {
        List<String> names = IntStream.range(0, 12).mapToObj(i -> "topic" + i).toList();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers(cluster, cluster.nodes())))) {
            admin.createTopics(names.stream()
                            .map(name -> new NewTopic(name, 1, (short) 3))
                            .toList())
                    .all()
                    .get();
            Await.until(
                    () -> admin.describeTopics(names).allTopicNames().get().values().stream()
                            .map(topic -> topic.partitions().get(0).leader())
                            .distinct()
                            .toList(),
                    leaders -> leaders.size() >= 3);
        }
    }

    private static String servers(Cluster cluster, List<Integer> nodes) {
        return nodes.stream()
                .map(node -> "127.0.0.1:" + (cluster.base() + 399 + node))
                .collect(Collectors.joining(","));
    }

    private static KafkaConsumer<String, String> consumer(Cluster cluster, List<Integer> nodes) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", servers(cluster, nodes));
        settings.put("group.id", "shipping");
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", "false");
        StringDeserializer texts = new StringDeserializer();
        return new KafkaConsumer<>(settings, texts, texts);
    }

    private static long committed(Cluster cluster, int node, Set<TopicPartition> lanes) {
        try (KafkaConsumer<String, String> other = consumer(cluster, List.of(node))) {
            return other.committed(lanes).values().stream()
                    .mapToLong(one -> one.offset())
                    .sum();
        }
    }

    /** Polls until the expected number of messages has come. */
    private void read(KafkaConsumer<String, String> reader, int count) {
        Await.until(
                () -> {
                    reader.poll(Duration.ofMillis(100))
                            .forEach(one -> found.computeIfAbsent(one.partition(), none -> new TreeMap<>())
                                    .put(one.offset(), one.value()));
                    return found.values().stream().mapToInt(Map::size).sum();
                },
                messages -> messages >= count);
    }

    /** Messages with a key count from 0 on. */
    private static void assertInOrder(Map<Long, String> lane) {
        Map<String, Integer> next = new HashMap<>();
        for (String value : lane.values()) {
            String[] words = value.split(" ", 2);
            int expected = next.merge(words[0], 1, Integer::sum) - 1;
            assertEquals(expected, Integer.parseInt(words[1]), () -> "in " + lane);
        }
    }

    /** The place of a message. */
    private record At(int lane, long offset) {}

    /** Sends messages until it is told to end; a few are on their way at any time. */
    private static final class Load extends Thread {
        private final Map<String, At> acknowledged = new ConcurrentHashMap<>();
        private final CountDownLatch before = new CountDownLatch(ENOUGH);
        private final CountDownLatch after = new CountDownLatch(ENOUGH);
        private final Semaphore room = new Semaphore(5 * KEYS);
        private final List<Future<RecordMetadata>> sent = new ArrayList<>();
        private final String servers;
        private volatile boolean killed;
        private volatile boolean hasEnded;

        Load(String servers) {
            super();
            this.servers = servers;
        }

        @Override
        public void run() {
            StringSerializer texts = new StringSerializer();
            Map<String, Object> settings = Map.of("bootstrap.servers", servers);
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings, texts, texts)) {
                for (int i = 0; !hasEnded; i++) {
                    for (int key = 0; key < KEYS; key++) {
                        room.acquireUninterruptibly();
                        send(producer, "key" + key, i);
                    }
                }
            }
        }

        private void send(KafkaProducer<String, String> producer, String key, int number) {
            String value = key + " " + number;
            sent.add(producer.send(new ProducerRecord<>("orders", key, value), (at, failure) -> {
                room.release();
                if (failure == null) {
                    acknowledged.put(value, new At(at.partition(), at.offset()));
                    (killed ? after : before).countDown();
                }
            }));
        }

        /** Ends when all messages have been acknowledged. */
        void end() throws InterruptedException, ExecutionException {
            hasEnded = true;
            join();
            for (Future<RecordMetadata> one : sent) {
                one.get();
            }
        }
    }
}
