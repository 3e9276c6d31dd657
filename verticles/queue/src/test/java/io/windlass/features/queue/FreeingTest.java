package io.windlass.features.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.groups.Acknowledge;
import io.windlass.features.queue.groups.Join;
import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.PutTopic;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A full queue can be emptied, and emptying it cannot fill it. */
class FreeingTest {
    private static final Group.Id SHIPPING = new Group.Id(0, "shipping");
    private static final Group.Id STRANGER = new Group.Id(0, "stranger");

    private final Shop shop = new Shop();

    @BeforeEach
    void consume() {
        shop.put("orders", "partitions", 2L);
        shop.send("orders", "partition", 0L, "value", "paid");
        shop.poll("m1");
    }

    @Test
    void everyCommandButThoseOfProducersAndCompactionFreesRoom() {
        List<String> others = new QueueFeature(Unpacker.NONE)
                .commands().stream()
                        .map(MessageType::name)
                        // A condition frees room exactly if the command in it does.
                        .filter(name -> !name.equals("Conditional queue"))
                        .filter(name -> !isFreeing(name))
                        .toList();

        assertEquals(
                List.of(
                        "PutTopic",
                        "Send",
                        "NumberProducer",
                        "ClaimMessageIds",
                        "ConfigureTopic",
                        "Compact",
                        "AppendFragment",
                        "InitTransactions",
                        "ExtendTransaction",
                        "EnlistProducer",
                        "StageOffsets",
                        "CheckParcel",
                        "StageParcels",
                        "DeliverParcel",
                        "ReceiveParcel"),
                others);
    }

    private static boolean isFreeing(String command) {
        String root = QueueFeature.class.getPackageName() + ".";
        return Stream.of(
                        "topics.",
                        "groups.",
                        "workers.",
                        "legacy.",
                        "transactions.",
                        "transactions.CoordinatorCommand$",
                        "outbox.OutboxCommand$",
                        "transactions.ParticipantCommand$")
                .map(place -> Class.forName(QueueFeature.class.getModule(), root + place + command))
                .anyMatch(type -> type != null && FreeingCommand.class.isAssignableFrom(type));
    }

    @Test
    void aTopicCanBeChangedButNotCreated() {
        assertTrue(shop.admits(put("orders"), false));
        assertFalse(shop.admits(put("other"), true));
    }

    @Test
    void newConsumersDrawOnTheReserveAndKnownOnesNeedNone() {
        for (Command<Topics> adding : List.of(
                join(STRANGER, "m1", 10),
                join(SHIPPING, "m2", 10),
                join(SHIPPING, "m1", 5_000),
                commit(STRANGER, 0, ""),
                commit(SHIPPING, 1, ""),
                commit(SHIPPING, 0, "a longer note"),
                take(STRANGER))) {
            assertTrue(shop.admits(adding, true), adding::toString);
            assertFalse(shop.admits(adding, false), adding::toString);
        }
        for (Command<Topics> known : List.of(
                join(SHIPPING, "m1", 10),
                commit(SHIPPING, 0, ""),
                take(SHIPPING),
                new Acknowledge(SHIPPING, List.of(), true, 0, ""))) {
            assertTrue(shop.admits(known, false), known::toString);
        }
    }

    @Test
    void aGroupWhoseMembersWereSilentGetsOneBackWithoutAReserve() {
        shop.pass(Duration.ofSeconds(11));

        assertTrue(shop.admits(join(SHIPPING, "m2", 10), false));
    }

    @Test
    void aGroupIsDeletedOnceItIsEmpty() {
        assertTrue(removeGroup().contains("group-has-members"));

        shop.pass(Duration.ofSeconds(11));

        assertTrue(removeGroup().contains("shipping"));
        assertTrue(removeGroup().contains("group-not-found"));
        assertTrue(shop.poll("m1").contains("orders-0-0-1"), "its offsets are gone");
    }

    @Test
    void aDeletedTopicLeavesNoRows() {
        shop.put("flood", "max_deliveries", 1L);
        shop.send("orders", "message_id", "stays", "deliver_at", "2030-01-01T00:00:00Z");
        shop.send("flood", "value", "refused");
        shop.answer("poll", "member", "m1", "topics", List.of("flood"));
        shop.answer("nack", "receipts", List.of("flood-0-0-1"));
        for (int page = 0; page < 3; page++) {
            String prefix = page + "-";
            shop.sendAll(
                    "flood",
                    IntStream.range(0, 1_000)
                            .mapToObj(i -> Map.<String, Object>of(
                                    "message_id", prefix + i, "deliver_at", "2030-01-01T00:00:00Z"))
                            .toList());
        }
        assertEquals(2, shop.state().deliveries.count());
        long before = shop.rows();

        shop.remove("flood");
        shop.tick(4);

        assertTrue(shop.rows() < before - 6_000);
        assertEquals(1, shop.state().sentIds.count());
        assertEquals(1, shop.state().delayed.count());
        assertEquals(1, shop.state().deliveries.count());
        assertEquals(1, shop.state().readers.progress.count());
    }

    private String removeGroup() {
        return shop.call("DELETE /v1/groups/{group}", "group", "shipping");
    }

    private static PutTopic put(String topic) {
        return new PutTopic(
                new Topic.Id(0, topic), Optional.empty(), Topic.Retention.of(1, Optional.empty()), Optional.empty());
    }

    private static Join join(Group.Id group, String member, int bytes) {
        GroupMember.Protocol range = new GroupMember.Protocol("range", new Bytes(ByteBuffer.allocate(bytes)));
        return new Join(group, member, true, "", new GroupMember.Times(1, 1), "consumer", List.of(range));
    }

    private static SetOffsets commit(Group.Id group, int partition, String note) {
        return SetOffsets.byOutsider(group, List.of(new SetOffsets.Offset("orders", partition, 1, note)));
    }

    private static Take take(Group.Id group) {
        return new Take(group, "m1", List.of(new Portion("orders", new TopicPartition.Id(1, 0), 1, 2, 0, true)), 1);
    }
}
