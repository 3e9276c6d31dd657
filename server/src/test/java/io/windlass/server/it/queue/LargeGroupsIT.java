package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups with many members or topics, on a node with the default settings. */
@Tag("release")
@Tag("kafka")
class LargeGroupsIT {
    private static final int TOPICS = 5_000;
    private static final int PARTITIONS = 3;

    private int port;
    private RunningServer node;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        port = Launch.freePort();
        node = Launch.on(directory).with("queue.port=" + port).startReady();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void twoThousandMembersGetAssignmentsThatExceedAFrame() {
        List<WireMember> members = IntStream.range(0, 2_000)
                .mapToObj(i -> new WireMember(port, "crowd", "m" + i))
                .toList();
        for (WireMember member : members) {
            member.rebalanceMillis = member.sessionMillis;
            assertEquals(Errors.MEMBER_ID_REQUIRED.code(), member.join().join().errorCode());
        }

        var joins = members.stream().map(WireMember::join).toList();
        joins.forEach(join -> assertEquals(1, join.join().generationId()));
        String leader = joins.get(0).join().leader();
        var syncs = members.stream()
                .map(member -> member.id.equals(leader) ? member.sync(members, 300) : member.sync())
                .toList();

        assertIterableEquals(
                members.stream()
                        .map(member -> "NONE " + member.name.repeat(300))
                        .toList(),
                syncs.stream().map(CompletableFuture::join).toList());
        members.forEach(member -> assertEquals(Errors.NONE, member.beat(1)));
        members.forEach(member -> assertEquals(Errors.NONE, member.leave()));
        assertEquals("Empty", members.get(0).describe().groupState());
    }

    @Test
    void cooperativeConsumersShareFiveThousandTopics() throws Exception {
        List<String> topics = IntStream.range(0, TOPICS)
                .mapToObj(i -> "shop-production.public.customer_table_" + i)
                .toList();
        Map<String, Object> settings = Map.ofEntries(
                Map.entry("bootstrap.servers", "127.0.0.1:" + port),
                Map.entry("group.id", "changes"),
                Map.entry("auto.offset.reset", "earliest"),
                Map.entry("enable.auto.commit", "false"),
                Map.entry("partition.assignment.strategy", CooperativeStickyAssignor.class.getName()));
        try (Admin admin = Admin.create(settings);
                var writer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var first = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                var second = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            for (int from = 0; from < TOPICS; from += 500) {
                admin.createTopics(topics.subList(from, from + 500).stream()
                                .map(name -> new NewTopic(name, PARTITIONS, (short) 1))
                                .toList())
                        .all()
                        .get();
            }
            writer.send(new ProducerRecord<>(topics.get(TOPICS - 1), "change")).get();

            first.subscribe(topics);
            Await.until(() -> first.poll(Duration.ofMillis(200)).count() == 1);
            first.commitSync();
            second.subscribe(topics);
            Await.until(() -> {
                assertTrue(first.poll(Duration.ofMillis(200)).isEmpty());
                assertTrue(second.poll(Duration.ofMillis(200)).isEmpty());
                return second.assignment().size() == TOPICS * PARTITIONS / 2;
            });

            assertEquals(
                    TOPICS * PARTITIONS,
                    admin.listConsumerGroupOffsets("changes")
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .size());
        }
    }
}
