package io.windlass.features.queue.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.SeveralLogsTest;
import io.windlass.features.queue.batch.BatchWriter;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.SpreadTopics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A topic begins in a queue of one log, which then gains two more. */
class AddedLogsTest {
    /** The group of the test hashes among all logs, and must find the founded one. */
    private static final Topic.Id ID = new Topic.Id(0, Slots.idIn(0, 0, 3));

    private final QueueFeature feature = new QueueFeature(Unpacker.NONE, false, 1, Optional.empty());
    private final List<LiveRun<Topics>> logs = CalledGroup.of(feature, 3).partitions();
    private CalledGroup<Topics> queue = new CalledGroup<>(feature, logs.subList(0, 1), true);

    @BeforeEach
    void create() {
        topic("PUT", "", "max_deliveries", 1L);
    }

    @Test
    void aCursorOfDeadLettersGoesOnIntoTheAddedLogs() {
        bury(0, 0);
        String cursor = SeveralLogsTest.values(topic("GET", "/dead-letters", "limit", "1"), "next_cursor")
                .get(0);
        grow();
        assertEquals(
                List.of("0"),
                SeveralLogsTest.values(
                        topic("POST", "/dead-letters/redrive", "reason", "none", "group", "other"), "redriven"));
        topic("PUT", "", "partitions", 3L);
        bury(1, 2);

        assertEquals(
                List.of("0", "1", "2"),
                SeveralLogsTest.values(topic("GET", "/dead-letters", "cursor", cursor), "partition"));
        assertEquals(
                List.of("4"),
                SeveralLogsTest.values(topic("POST", "/dead-letters/redrive", "reason", "mended"), "redriven"));
    }

    @Test
    void aStreamTakesInThePartitionsOfTheAddedLogs() {
        LiveTopic live = new LiveTopic(
                new LivePosition.Asked(new LiveTopic.Wanted(ID, Optional.empty(), Optional.empty()), Optional.empty()),
                Unpacker.NONE,
                () -> new Spreading(false, 1, (SpreadTopics) logs.get(0).shared()));
        queue.run(live.next());
        live.found();
        grow();
        topic("PUT", "", "partitions", 3L);
        send(0, 1, 2);

        queue.run(live.next());

        assertEquals(
                List.of("0", "1", "2"),
                live.found().stream()
                        .flatMap(one -> SeveralLogsTest.values(Answer.done(one), "partition").stream())
                        .toList());
    }

    @Test
    void aSendThatBeganBeforeItsTopicWasSpreadCannotStoreAnIdTwice() {
        List<?> message = List.of(Map.of("partition", 1L, "message_id", "m"));
        Verb.Intent<Topics> late = new Verb.Intent<>(
                ID.route(),
                new Send(
                        ID,
                        List.of(new Send.Part(
                                0,
                                Optional.of(new Id128(1, 2)),
                                0,
                                List.of(0),
                                BatchWriter.write(
                                        List.of(new KeyedValue(0, Optional.empty(), Optional.empty(), List.of())))))));
        grow();
        topic("PUT", "", "partitions", 2L);
        topic("POST", "/messages", "messages", message);

        assertEquals(SharedTable.STALE, queue.submit(late));
        assertEquals(List.of("0", "1"), ends());
    }

    @Test
    void aLogThatStillLacksItsCopyDoesNotDenyTheTopic() {
        grow();
        topic("PUT", "", "max_deliveries", 2L);
        // The node stops after the home has decided.
        new CalledGroup<>(feature, logs).call("PUT /v1/topics/{topic}", "topic", ID.topic(), "partitions", 3L);

        assertEquals(SharedTable.STALE, send(1));
        assertEquals(SharedTable.STALE, topic("GET", "/partitions"));
        assertEquals(SharedTable.STALE, topic("GET", "/dead-letters"));
        topic("PUT", "");
        send(1);
        assertEquals(List.of("0", "1", "0"), ends());
    }

    @Test
    void aNameComesAgainInAllLogsAndIsListedOnce() {
        grow();
        topic("PUT", "", "partitions", 3L);
        send(0, 1, 2);
        topic("DELETE", "");
        topic("PUT", "", "partitions", 2L);
        send(0);

        assertEquals(List.of("1", "0"), ends());
        assertEquals(List.of(ID.topic()), SeveralLogsTest.values(queue.call("GET /v1/topics"), "topic"));
        assertEquals(
                List.of(1L, 1L),
                logs.stream().skip(1).map(log -> log.shared().number()).toList());
        logs.forEach(log -> FeatureContract.checkReplay(feature, log, log.log().size() / 2));
    }

    private void grow() {
        queue = new CalledGroup<>(feature, logs, true);
    }

    private Answer send(long... partitions) {
        return topic(
                "POST",
                "/messages",
                "messages",
                LongStream.of(partitions)
                        .mapToObj(one -> Map.of("partition", one))
                        .toList());
    }

    private void bury(long... partitions) {
        send(partitions);
        Answer polled =
                queue.call("POST /v1/groups/{group}/poll", "group", "g", "member", "m", "topics", List.of(ID.topic()));
        queue.call("POST /v1/groups/{group}/nack", "group", "g", "receipts", SeveralLogsTest.values(polled, "receipt"));
    }

    private List<String> ends() {
        return SeveralLogsTest.values(topic("GET", "/partitions"), "end_offset");
    }

    private Answer topic(String method, String path, Object... fields) {
        return queue.call(
                method + " /v1/topics/{topic}" + path,
                Stream.concat(Stream.of("topic", ID.topic()), Stream.of(fields)).toArray());
    }
}
