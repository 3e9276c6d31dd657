package io.windlass.features.queue.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.KafkaUser;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.contract.DueWork;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches that are larger than a frame of the log. */
class LargeBatchesTest {
    private static final Broker.NamedPartition LANE = new Broker.NamedPartition("files", 0);
    private static final String VALUE = "abcdefg".repeat(700_000);

    private final KafkaUser user = new KafkaUser(Unpacker.NONE, 1);
    private final LiveRun<Topics> log = user.queue.partitions().get(0);

    @ParameterizedTest
    @ValueSource(strings = {"CreateTime", "LogAppendTime"})
    void aLargeBatchIsReadWholeAndKeptUntilItsMessagesGo(String type) {
        user.put("files", 1, "max.message.bytes", "16777216", "message.timestamp.type", type);
        send("a=" + VALUE);
        user.pass(Duration.ofHours(1));

        Batch read = new Batch(Batches.joined(user.fetch(LANE, 0, 1, true).batches()));
        assertEquals(Batch.sealed(Batches.joined(List.of(read.bytes()))), read);
        assertTrue(Map.of(0L, "a=" + VALUE).equals(user.read(LANE, 5)));
        assertEquals(4, keptMegabytes());
        user.queue.run(user.broker.deleteMessages(0, "files", 0, -1));
        assertEquals(0, keptMegabytes());
    }

    @Test
    void compactionCopiesTheRestOfALargeBatch() {
        user.put("files", 1, "max.message.bytes", "16777216", "cleanup.policy", "compact");
        send("a=" + VALUE, "b=" + VALUE);
        send("c=" + VALUE);
        send("a=1");
        user.pass(Duration.ofHours(1));
        new DueWork<>(log).runJob();
        user.pass(Duration.ofHours(1));

        assertTrue(Map.of(1L, "b=" + VALUE, 2L, "c=" + VALUE, 3L, "a=1").equals(user.consume(LANE, 0, 1, true)));
        assertEquals(9, keptMegabytes());
        assertEquals(2, log.decided().largeBatches.count());
        user.checkReplay();
    }

    @Test
    void aTopicRefusesALargeBatchByDefault() {
        user.put("files", 1);
        assertEquals(QueueRejection.BATCH_TOO_LARGE, ((Rejected) send("a=" + VALUE)).rejection());
        assertEquals(0, keptMegabytes());
    }

    @Test
    void fragmentsWithoutAStubExpireAndALateStubIsRefused() {
        user.put("files", 1, "max.message.bytes", "16777216");
        Topic.Id topic = new Topic.Id(0, "files");
        Answer late = user.queue.run(count -> AppendFragment.all(topic.route(), topic, 0, Batches.of(1, 3_000_000, 0))
                .then(stub -> {
                    assertEquals(3, keptMegabytes());
                    user.pass(Duration.ofMinutes(2));
                    return Plan.submit(
                            topic.route(),
                            new Send(topic, List.of(new Send.Part(0, Optional.empty(), 0, List.of(), stub))));
                }));

        assertEquals(AppendFragment.INTERRUPTED, late);
        assertEquals(0, keptMegabytes());
    }

    private Answer send(String... messages) {
        return user.produce(LANE, KafkaUser.batch(List.of(messages)));
    }

    private long keptMegabytes() {
        long[] bytes = {0};
        RetainedEvents.in(log.tables().cut()).forEachRange(range -> bytes[0] += range.bytes());
        return bytes[0] / 1_000_000;
    }
}
