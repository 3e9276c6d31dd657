package io.windlass.features.queue.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.KafkaUser;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.feature.contract.DueWork;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The settings of compacted topics, and those that a send obeys. */
class CompactionTest {
    private static final Broker.NamedPartition LANE = new Broker.NamedPartition("state", 0);

    private final KafkaUser user = new KafkaUser(Unpacker.NONE, 1);
    private final LiveRun<Topics> log = user.queue.partitions().get(0);

    @Test
    void aTombstoneStaysForItsRetentionAfterItsKeyHasGone() {
        user.put("state", 1, "cleanup.policy", "compact", "delete.retention.ms", "3600000");
        send("a=1", "b=1", "a", "b=2");
        assertEquals(Map.of(2L, "a", 3L, "b=2"), after(Duration.ofDays(30)));
        assertEquals(Map.of(2L, "a", 3L, "b=2"), after(Duration.ofMinutes(59)));
        assertEquals(Map.of(3L, "b=2"), after(Duration.ofMinutes(2)));
    }

    @Test
    void aTombstoneStaysWhileABatchThatCannotBeRewrittenHasItsKey() {
        KafkaUser other = new KafkaUser(Batches.withoutRoomToPack(), 1);
        other.put("state", 1, "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0");
        other.produce(LANE, Batches.gzipped(KafkaUser.batch(List.of("a=1", "b=1")), 2));
        other.produce(LANE, KafkaUser.batch(List.of("a")));

        for (int pass = 0; pass < 3; pass++) {
            other.produce(LANE, KafkaUser.batch(List.of("c=" + pass)));
            other.pass(Duration.ofDays(2));
            new DueWork<>(other.queue.partitions().get(0)).runJob();
        }

        assertEquals(Map.of(0L, "a=1", 1L, "b=1", 2L, "a", 5L, "c=2"), other.read(LANE, 5));
    }

    @Test
    void youngMessagesAreLeftAlone() {
        user.put("state", 1, "cleanup.policy", "compact", "min.compaction.lag.ms", "60000");
        send("a=1", "a=2");
        assertEquals(2, after(Duration.ofSeconds(59)).size());
        send("a=3");
        assertEquals(Map.of(1L, "a=2", 2L, "a=3"), after(Duration.ofSeconds(2)));
    }

    @Test
    void fewNewMessagesWaitForTheHighestLag() {
        user.put("state", 1, "cleanup.policy", "compact", "max.compaction.lag.ms", "3600000");
        send("a=1", "b=1", "c=1", "d=1");
        after(Duration.ofMinutes(1));
        send("a=2");
        assertEquals(5, after(Duration.ofMinutes(59)).size());
        assertEquals(4, after(Duration.ofMinutes(2)).size());
    }

    @Test
    void aTopicThatBecomesCompactedKeepsItsMessagesWithoutKeysAndRefusesNewOnes() {
        user.put("state", 1);
        send("=x", "a=1", "a=2");
        user.put("state", 1, "cleanup.policy", "compact");
        assertEquals(Map.of(0L, "=x", 2L, "a=2"), after(Duration.ofMinutes(1)));
        assertRefused(QueueRejection.KEY_MISSING, user.produce(LANE, KafkaUser.batch(List.of("a=1", "=y"))));
        assertRefused(
                QueueRejection.KEY_MISSING,
                user.queue.call(
                        "POST /v1/topics/{topic}/messages",
                        "topic",
                        "state",
                        "messages",
                        List.of(Map.of("value", "y"))));
    }

    @Test
    void aDeletedTopicLeavesNoCompactedIndex() {
        user.put("state", 1, "cleanup.policy", "compact");
        send("a=1", "b=1", "a=2");
        after(Duration.ofMinutes(1));
        user.queue.run(user.broker.removeTopic(0, "state"));
        user.pass(Duration.ZERO);
        user.pass(Duration.ZERO);
        assertFalse(log.decided().indexes.hasStored());
        assertEquals(Optional.empty(), log.decided().lane(new TopicPartition.Id(1, 0)));
    }

    @Test
    void aSendObeysTheSizeAndTheTimestampTypeOfItsTopic() {
        user.put("state", 1, "max.message.bytes", "100", "message.timestamp.type", "LogAppendTime");
        assertRefused(
                QueueRejection.BATCH_TOO_LARGE, user.produce(LANE, KafkaUser.batch(List.of("a=" + "x".repeat(40)))));
        long time = AnswerNumbers.of(user.produce(LANE, KafkaUser.batch(List.of("a=1"))), "append_time");
        assertTrue(time > 1);
        assertEquals(
                time,
                Batches.messages(new Batch(
                                Batches.joined(user.fetch(LANE, 0, 1, false).batches())))
                        .get(0)
                        .timeMillis());
    }

    private static void assertRefused(QueueRejection why, Answer answer) {
        assertEquals(why, assertInstanceOf(Rejected.class, answer).rejection());
    }

    private void send(String... messages) {
        Stream.of(messages).forEach(one -> user.produce(LANE, KafkaUser.batch(List.of(one))));
    }

    private Map<Long, String> after(Duration time) {
        user.pass(time);
        new DueWork<>(log).runJob();
        return user.consume(LANE, 0, 1 << 20, false);
    }
}
