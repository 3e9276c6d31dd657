package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's admin client against one node with three logs. */
class KafkaAdminIT {
    private static RunningServer node;
    private static Admin admin;
    private static int port;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        port = Launch.freePort();
        node = Launch.on(directory)
                .with("queue.port=" + port)
                .with("groups.queue.partitions=3")
                .startReady();
        admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + port));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void settingsAreChangedOneByOneAndShownWithTheirSource() throws Exception {
        admin.createTopics(List.of(new NewTopic("tuned", 2, (short) 1).configs(Map.of("retention.ms", "90000"))))
                .all()
                .get();
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "tuned");
        var set = new AlterConfigOp(new ConfigEntry("retention.bytes", "9"), AlterConfigOp.OpType.SET);

        admin.incrementalAlterConfigs(Map.of(topic, List.of(set))).all().get();

        var config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
        assertEquals(
                Map.of("retention.ms", "90000", "retention.bytes", "9"),
                config.entries().stream()
                        .filter(one -> !one.isDefault())
                        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)));
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        assertEquals(
                "delete",
                admin.describeConfigs(List.of(broker))
                        .all()
                        .get()
                        .get(broker)
                        .get("log.cleanup.policy")
                        .value());
    }

    @Test
    void aTopicThatAsksForMoreCopiesIsCreatedAndShowsThoseItHas() throws Exception {
        var made = admin.createTopics(List.of(
                new NewTopic("safe", 1, (short) 3), new NewTopic("assigned", Map.of(0, List.of(1, 2, 3)))));

        for (String name : List.of("safe", "assigned")) {
            assertEquals(1, made.replicationFactor(name).get());
            var shown =
                    admin.describeTopics(List.of(name)).allTopicNames().get().get(name);
            assertEquals(1, shown.partitions().get(0).replicas().size());
        }
        assertRefused(
                "replication factor",
                admin.createTopics(List.of(new NewTopic("none", 1, (short) 0))).all());
    }

    @ParameterizedTest
    @CsvSource({
        "compression.type, gzip, gzip",
        "min.insync.replicas, 2, 1",
        "max.message.bytes, 50000000, 16777216",
        "remote.storage.enable, true, true",
        "local.retention.ms, 1000, 1000",
        "message.timestamp.after.max.ms, 1000, 9223372036854775807",
        "leader.replication.throttled.replicas, *, *",
        "message.format.version, 2.8, 2.8",
        "compression.zstd.level, 5, 5"
    })
    void aSettingHasTheSameResultAtCreationAndLater(String name, String wanted, String done) throws Exception {
        admin.createTopics(List.of(
                        new NewTopic(name, 1, (short) 1).configs(Map.of(name, wanted, "retention.ms", "90000"))))
                .all()
                .get();

        var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        var config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
        assertEquals(done, config.get(name).value());
        assertEquals("90000", config.get("retention.ms").value());
        var set = new AlterConfigOp(new ConfigEntry(name, wanted), AlterConfigOp.OpType.SET);
        var delete = new AlterConfigOp(new ConfigEntry(name, null), AlterConfigOp.OpType.DELETE);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(delete))).all().get();
        admin.incrementalAlterConfigs(Map.of(topic, List.of(set))).all().get();
        assertEquals(config, admin.describeConfigs(List.of(topic)).all().get().get(topic));
    }

    @ParameterizedTest
    @CsvSource({"compression.type, zip", "retension.ms, 1", "max.message.bytes, many"})
    void aSettingThatKafkaRefusesCreatesNoTopic(String name, String value) {
        assertRefused(
                name,
                admin.createTopics(List.of(new NewTopic("wrong", 1, (short) 1).configs(Map.of(name, value))))
                        .all());
    }

    @Test
    void aTopicIsDescribedAndDeletedByItsId() throws Exception {
        var id = admin.createTopics(List.of(new NewTopic("named", 1, (short) 1)))
                .topicId("named")
                .get();
        var ids = TopicCollection.ofTopicIds(List.of(id));

        assertEquals(
                "named", admin.describeTopics(ids).allTopicIds().get().get(id).name());
        admin.deleteTopics(ids).all().get();
        node.client().put("/v1/topics/named", "{}").expect(201);
        assertRefused("UnknownTopicId", admin.deleteTopics(ids).all());
    }

    @Test
    void theIdOfADeletedTopicFetchesNothingOfItsSuccessor() throws Exception {
        var id = admin.createTopics(List.of(new NewTopic("reborn", 1, (short) 1)))
                .topicId("reborn")
                .get();
        try (WireProgram wire = new WireProgram(port, "reborn", id)) {
            node.client()
                    .post("/v1/topics/reborn/messages", "{\"messages\":[{}]}")
                    .expect(200);
            assertEquals(1, wire.fetch(13, 0, 1_000, false).highWatermark());
            admin.deleteTopics(List.of("reborn")).all().get();
            node.client().put("/v1/topics/reborn", "{}").expect(201);
            node.client()
                    .post("/v1/topics/reborn/messages", "{\"messages\":[{}]}")
                    .expect(200);

            var found = wire.fetch(13, 0, 1_000, false);

            assertEquals(Errors.UNKNOWN_TOPIC_ID.code(), found.errorCode());
            assertEquals(0, found.records().sizeInBytes());
        }
    }

    @Test
    void recordsAndOffsetsAreDeleted() throws Exception {
        var lane = new TopicPartition("cut", 0);
        node.client().put("/v1/topics/cut", "{}").expect(201);
        node.client()
                .post("/v1/topics/cut/messages", "{\"messages\":[{},{},{}]}")
                .expect(200);
        node.client()
                .post("/v1/groups/cutters/poll", "{\"member\":\"m\",\"topics\":[\"cut\"]}")
                .expect(200);

        admin.deleteRecords(Map.of(lane, RecordsToDelete.beforeOffset(2))).all().get();

        assertEquals(
                2,
                admin.listOffsets(Map.of(lane, OffsetSpec.earliest()))
                        .all()
                        .get()
                        .get(lane)
                        .offset());
        assertEquals(
                2,
                admin.listOffsets(Map.of(lane, OffsetSpec.maxTimestamp()))
                        .all()
                        .get()
                        .get(lane)
                        .offset());
        assertTrue(admin.describeLogDirs(List.of(1))
                        .allDescriptions()
                        .get()
                        .get(1)
                        .get("queue")
                        .replicaInfos()
                        .get(lane)
                        .size()
                > 0);
        assertRefused(
                "GroupSubscribedToTopic",
                admin.deleteConsumerGroupOffsets("cutters", Set.of(lane)).all());
        node.client().post("/v1/groups/cutters/leave", "{\"member\":\"m\"}").expect(200);
        admin.deleteConsumerGroupOffsets("cutters", Set.of(lane)).all().get();
        assertEquals(
                Map.of(),
                admin.listConsumerGroupOffsets("cutters")
                        .partitionsToOffsetAndMetadata()
                        .get());
    }

    @Test
    void theClusterHasAnIdAndNeitherAclsNorReassignments() throws Exception {
        assertTrue(admin.describeCluster().clusterId().get().matches("[0-9a-f]{16}"));
        assertTrue(admin.describeAcls(AclBindingFilter.ANY).values().get().isEmpty());
        assertEquals(
                Map.of(), admin.listPartitionReassignments().reassignments().get());
    }

    @Test
    void aLongPollWhoseClientHasLeftTakesNothing() throws Exception {
        node.client().put("/v1/topics/jobs", "{}").expect(201);
        String body = "{\"member\":\"m\",\"topics\":[\"jobs\"],\"wait_ms\":20000,\"auto_ack\":true}";
        try (Socket worker = new Socket(
                InetAddress.getLoopbackAddress(), node.client().base().getPort())) {
            String head = "POST /v1/groups/workers/poll HTTP/1.1\r\nHost: localhost\r\n"
                    + "Content-Type: application/json\r\nContent-Length: ";
            worker.getOutputStream().write((head + body.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
            Await.until(() -> node.client().get("/v1/groups/workers").status() == 200);
            worker.shutdownOutput();
            assertEquals(-1, worker.getInputStream().read());
        }

        node.client()
                .post("/v1/topics/jobs/messages", "{\"messages\":[{\"value\":\"job\"}]}")
                .expect(200);

        node.client().post("/v1/groups/workers/poll", body).has("/messages/0/value", "job");
    }

    private static void assertRefused(String words, Future<?> result) {
        String message = assertThrows(ExecutionException.class, result::get).getMessage();
        assertTrue(message.contains(words), message);
    }
}
