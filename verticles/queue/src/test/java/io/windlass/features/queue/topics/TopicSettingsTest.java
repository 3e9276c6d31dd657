package io.windlass.features.queue.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.Shop;
import io.windlass.features.queue.kafka.KafkaBroker;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.TopicCatalog.Edit;
import io.windlass.kernel.spi.queue.TopicCatalog.Mode;
import io.windlass.kernel.spi.queue.TopicCatalog.Operation;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicSettingsTest {
    private static final long HOUR = 3_600_000;

    private final Shop shop = new Shop();
    private final KafkaBroker broker = new KafkaBroker(Unpacker.NONE, new NoTables());

    @Test
    void aChangeKeepsTheSettingsThatItDoesNotName() {
        change(Mode.CREATE, set("retention.ms", 5 * HOUR), set("cleanup.policy", "compact"));
        change(Mode.ALTER, set("retention.bytes", 7), new Edit("cleanup.policy", Operation.APPEND, "delete"));
        shop.put("orders", "max_deliveries", 2L);

        assertEquals(
                Map.of("retention.ms", "18000000", "retention.bytes", "7", "cleanup.policy", "compact,delete"),
                config());
    }

    @ParameterizedTest
    @CsvSource({"-1, 87600", "90000, 1"})
    void aTopicCanBePutBackAsItWasShown(String millis, long hours) {
        Map<String, String> config = Map.of("retention.ms", millis);
        String shown = shop.put("orders", "config", config);
        assertTrue(shown.contains("\"retention_hours\":" + hours + ","), shown);

        assertTrue(
                shop.put("orders", "retention_hours", hours, "config", config).startsWith("DONE"));
        assertEquals(config, config());
        assertTrue(shop.put("orders", "retention_hours", 2L, "config", config).contains("invalid-config"));
    }

    @Test
    void aReplacementResetsTheOtherSettingsButNotThePartitions() {
        shop.put("orders", "partitions", 3L, "retention_hours", 1L, "max_deliveries", 2L);

        change(Mode.REPLACE, set("segment.bytes", 100));

        assertEquals(Map.of("segment.bytes", "100"), config());
        assertTrue(shop.put("orders").matches(".*partitions.:3,.*max_deliveries.:2.*"), shop.put("orders"));
    }

    @Test
    void hoursByHttpReplaceAnExactRetentionThatRoundsToThem() {
        change(Mode.CREATE, set("retention.ms", 1_000));

        shop.put("orders", "retention_hours", 1L);

        assertEquals(Map.of("retention.ms", "3600000"), config());
    }

    @Test
    void httpSetsAndClearsSettingsByKafkasNames() {
        shop.put("orders", "config", Map.of("retention.ms", 1_500L, "cleanup.policy", "compact"));
        shop.put("orders", "config", Map.of("cleanup.policy", FieldType.NULL));

        assertEquals(Map.of("retention.ms", "1500"), config());
        assertEquals(
                "invalid-config config/retention.ms",
                shop.put("orders", "retention_hours", 2L, "config", Map.of("retention.ms", "1")));
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms,1500,PT1S,0",
        "retention.ms,1500,PT2S,1",
        "retention.ms,-1,P7300D,0",
        "cleanup.policy,compact,P30D,0"
    })
    void retentionIsExact(String name, String value, Duration time, long start) {
        change(Mode.CREATE, set(name, value));
        shop.send("orders", "key", "k", "value", "v");

        shop.pass(time);

        assertEquals(
                start,
                shop.state()
                        .lane(0, new Broker.NamedPartition("orders", 0))
                        .orElseThrow()
                        .start());
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms,-2",
        "retention.ms,9223372036854775808",
        "retention.ms,1h",
        "retension.ms,1",
        "cleanup.policy,keep",
        "cleanup.policy,''",
        "compression.type,zip",
        "max.message.bytes,-1",
        "min.cleanable.dirty.ratio,1.5",
        "max.compaction.lag.ms,4",
        "remote.storage.enable,maybe"
    })
    void aWrongSettingIsRefusedByName(String name, String value) {
        Answer answer = change(Mode.CREATE, set("min.compaction.lag.ms", 5), set(name, value));

        assertTrue(assertInstanceOf(Malformed.class, answer).detail().contains(name), answer.toString());
        assertEquals(List.of(), topics());
    }

    @ParameterizedTest
    @ValueSource(strings = {"zstd", "true", "-2", "5", "50000000", "0:1,1:1", "compact"})
    void everySettingHasOneRuleAtCreationLaterAndByHttp(String value) {
        for (TopicCatalog.Setting setting : broker.settings()) {
            boolean isTaken = change(Mode.CREATE, set(setting.name(), value)) instanceof Answer.Accepted;
            Map<String, String> created = isTaken ? config() : Map.of();
            shop.remove("orders");
            change(Mode.CREATE);

            assertEquals(
                    isTaken, change(Mode.ALTER, set(setting.name(), value)) instanceof Answer.Accepted, setting.name());
            assertEquals(created, config());
            change(Mode.REPLACE);
            shop.put("orders", "config", Map.of(setting.name(), value));
            assertEquals(created, config());
            shop.remove("orders");
        }
    }

    @Test
    void aLongListOfReplicasIsStoredAndCannotGrowBeyondItsLimit() {
        String name = "leader.replication.throttled.replicas";
        String replicas = IntStream.range(100, 266).mapToObj(i -> i + ":1").collect(Collectors.joining(","));
        change(Mode.CREATE, set(name, replicas));

        assertInstanceOf(Malformed.class, change(Mode.ALTER, new Edit(name, Operation.APPEND, "999:1")));
        assertEquals(Map.of(name, replicas), config());
    }

    @Test
    void everySettingTakesItsOwnDefault() {
        Edit[] all = broker.settings().stream()
                .map(one -> set(one.name(), one.usual()))
                .toArray(Edit[]::new);

        assertInstanceOf(Answer.Accepted.class, change(Mode.CREATE, all));
    }

    @Test
    void aTopicIsCreatedOnceAndComesAgainWithAnotherIdAndNoSettings() {
        assertEquals(
                QueueRejection.TOPIC_NOT_FOUND,
                assertInstanceOf(Rejected.class, change(Mode.ALTER)).rejection());
        change(Mode.CREATE, set("segment.ms", 5));
        var first = topics().get(0).id();
        assertEquals(
                QueueRejection.TOPIC_EXISTS,
                assertInstanceOf(Rejected.class, change(Mode.CREATE)).rejection());

        shop.remove("orders");
        change(Mode.CREATE);

        assertNotEquals(first, topics().get(0).id());
        assertEquals(Map.of(), config());
    }

    @Test
    void everyLogOfASpreadTopicHasItsConfig() {
        CalledGroup<Topics> logs =
                CalledGroup.of(new QueueFeature(Unpacker.NONE, true), 3).withSpreadPlans();
        logs.call("PUT /v1/topics/{topic}", "topic", "orders", "partitions", 3L);

        logs.call("PUT /v1/topics/{topic}", "topic", "orders", "config", Map.of("max.message.bytes", 99L));

        for (LiveRun<Topics> log : logs.partitions()) {
            assertEquals(
                    99,
                    ConfiguredTopic.find(log.decided(), new Topic.Id(0, "orders"))
                            .orElseThrow()
                            .settings()
                            .config()
                            .maxMessageBytes());
        }
    }

    private static Edit set(String name, Object value) {
        return Edit.of(name, Optional.of(value));
    }

    private Plan<Topics> plan(Mode mode, Edit... edits) {
        return broker.change(0, new TopicCatalog.Change("orders", mode, Optional.empty(), List.of(edits)), false);
    }

    private Answer change(Mode mode, Edit... edits) {
        return Plans.run(plan(mode, edits), List.of(shop.live()));
    }

    private List<TopicCatalog.TopicState> topics() {
        List<TopicCatalog.TopicState> found = new ArrayList<>();
        Plans.run(broker.topics(0, List.of("orders"), found::addAll), List.of(shop.live()));
        return found;
    }

    private Map<String, String> config() {
        return topics().get(0).config();
    }

    @Test
    void theSettingsOfKafka4AreKnownAndAnUnknownOneCanBeDeleted() {
        Shop shop = new Shop();
        Map<String, Object> config = Map.of("remote.copy.lag.ms", "5", "vendor.tier", FieldType.NULL);

        assertTrue(shop.put("new", "config", config).contains("\"config\":{\"remote.copy.lag.ms\":\"5\"}"));
        shop.live().requestFormat = 5;
        assertTrue(shop.put("old", "config", config).contains("remote.copy.lag.ms before format 6"));
    }
}
