package io.windlass.features.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.SkipOffsets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The lag of a group in a topic whose two partitions lie in two logs. */
class LagTest {
    private static final Topic.Id JOBS = new Topic.Id(0, "jobs");
    private static final Broker.NamedPartition FIRST = new Broker.NamedPartition("jobs", 0);

    private final KafkaUser user = new KafkaUser(Unpacker.NONE, 2);

    @BeforeEach
    void create() {
        user.put("jobs", 2);
    }

    @Test
    void aPartitionWithoutAnOffsetCountsOnlyForAGroupThatPolls() {
        user.produce(FIRST, KafkaUser.batch(List.of("a=1")));
        user.produce(new Broker.NamedPartition("jobs", 1), KafkaUser.batch(List.of("b=1", "b=2")));
        commit(0);
        assertLag(1);

        user.queue.call(
                "POST /v1/groups/{group}/poll", "group", "g", "member", "m", "topics", List.of("jobs"), "limit", 1L);
        user.queue.call("POST /v1/groups/{group}/leave", "group", "g", "member", "m");

        assertEquals(3, meter());
        assertEquals(
                List.of("1", "2"),
                SeveralLogsTest.values(user.queue.call("GET /v1/groups/{group}", "group", "g"), "lag"));
    }

    @Test
    void theGapsOfRestoresAreNoMessages() {
        user.produce(FIRST, KafkaUser.batch(List.of("a=1", "a=2")));
        commit(1);
        restore(1);
        assertLag(1);
        user.produce(FIRST, KafkaUser.batch(List.of("a=3")));
        restore(2);
        assertLag(2);
        commit(500);
        assertLag(1);

        Answer parts = user.queue.call("GET /v1/topics/{topic}/partitions", "topic", "jobs");
        long end = Long.parseLong(SeveralLogsTest.values(parts, "end_offset").get(0));
        assertEquals(
                3, end - Long.parseLong(SeveralLogsTest.values(parts, "skipped").get(0)));
        user.checkReplay();
    }

    @Test
    void theLastMarkerIsNoMessageAlsoBeforeAGap() {
        var session = user.init("job", 900_000);
        user.queue.run(user.broker.transactions().extend(session, List.of(FIRST), none -> {}));
        user.produce(FIRST, Batches.transactional(KafkaUser.batch(List.of("a=1")), session.producer(), 0, 0));
        user.queue.run(user.broker.transactions().abort(0, session.producer(), session.epoch()));
        commit(1);
        assertLag(0);
        restore(1);
        assertLag(0);
    }

    private void restore(int incarnation) {
        user.pass(Duration.ofSeconds(1));
        user.queue.submit(new Verb.Intent<>(JOBS.route(), new SkipOffsets(incarnation, JOBS)));
    }

    private void commit(long offset) {
        var offsets = List.of(Map.of("topic", "jobs", "partition", 0L, "offset", offset));
        assertInstanceOf(
                Answer.Accepted.class,
                user.queue.call("POST /v1/groups/{group}/offsets", "group", "g", "offsets", offsets));
    }

    private void assertLag(long messages) {
        assertEquals(
                List.of(Long.toString(messages)),
                SeveralLogsTest.values(user.queue.call("GET /v1/groups/{group}", "group", "g"), "lag"));
        assertEquals(messages, meter());
    }

    private long meter() {
        List<SpreadReaders.Reading> readers = new ArrayList<>();
        user.queue.run(SpreadReaders.find(readers::addAll));
        long lag = 0;
        for (var log : user.queue.partitions()) {
            Map<QueueFigure, Long> figures = new HashMap<>();
            log.ask(QueueFigure.measure(readers, figures));
            lag += figures.getOrDefault(new QueueFigure(QueueFigure.Kind.LAG, 0, "jobs", "g"), 0L);
        }
        return lag;
    }
}
