package io.windlass.features.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.features.queue.batch.BatchWriter;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A topic whose six partitions lie in three logs. */
class SpreadTopicsTest {
    private static final Topic.Id ID = new Topic.Id(0, "orders");

    private final CalledGroup<Topics> plain = CalledGroup.of(new QueueFeature(Unpacker.NONE, true), 3);
    private final CalledGroup<Topics> queue = plain.withSpreadPlans();

    @BeforeEach
    void create() {
        queue.call("PUT /v1/topics/{topic}", "topic", "orders", "partitions", 6L, "max_deliveries", 1L);
    }

    @Test
    void resultsHaveTheOrderOfTheRequestAndTheTopicIsListedOnce() {
        assertEquals(List.of("5", "0", "1", "5"), SeveralLogsTest.values(send(5, 0, 1, 5), "partition"));
        assertEquals(List.of("1", "1", "0", "0", "0", "2"), ends());
        assertEquals(List.of("orders"), SeveralLogsTest.values(queue.call("GET /v1/topics"), "topic"));
    }

    @Test
    void withoutPlacementATopicStaysInOneLogSoThatASendIsOneEvent() {
        CalledGroup<Topics> whole =
                CalledGroup.of(new QueueFeature(Unpacker.NONE), 3).withSpreadPlans();
        whole.call("PUT /v1/topics/{topic}", "topic", "orders", "partitions", 3L);
        List<?> messages =
                LongStream.range(0, 3).mapToObj(one -> Map.of("partition", one)).toList();
        whole.call("POST /v1/topics/{topic}/messages", "topic", "orders", "messages", messages);

        assertEquals(
                List.of(0, 0, 3),
                whole.partitions().stream()
                        .map(log -> log.log().size())
                        .sorted()
                        .toList());
    }

    @Test
    void aMessageThatTheTopicRefusesKeepsTheOthersOutOfAllLogs() {
        queue.call("PUT /v1/topics/{topic}", "topic", "orders", "config", Map.of("cleanup.policy", "compact"));

        assertInstanceOf(Rejected.class, post(List.of(Map.of("partition", 0L, "key", "k"), Map.of("partition", 1L))));
        assertEquals(List.of("0", "0", "0", "0", "0", "0"), ends());
    }

    @Test
    void aMessageIdCountsOnceInAllLogs() {
        for (long partition = 0; partition < 3; partition++) {
            assertEquals(
                    List.of("0"),
                    SeveralLogsTest.values(
                            post(List.of(Map.of("partition", partition, "message_id", "m"))), "partition"));
        }
        assertEquals(List.of("1", "0", "0", "0", "0", "0"), ends());
    }

    @Test
    void theHomeRefusesAPartitionOfAnotherLog() {

        assertInstanceOf(Rejected.class, send(0, 6));
        assertEquals(List.of("0", "0", "0", "0", "0", "0"), ends());
        Send.Part part = new Send.Part(
                1,
                Optional.empty(),
                0,
                List.of(),
                BatchWriter.write(List.of(new KeyedValue(0, Optional.empty(), Optional.empty(), List.of()))));
        assertEquals(SharedTable.STALE, queue.submit(new Verb.Intent<>(ID.route(), new Send(ID, List.of(part)))));
    }

    @Test
    void deadLettersOfAllLogsAreListedInPagesAndRedriven() {
        send(0, 1, 2);
        List<String> receipts =
                SeveralLogsTest.values(group("poll", "member", "m", "topics", List.of("orders")), "receipt");
        group("nack", "receipts", receipts);

        Answer first = queue.call("GET /v1/topics/{topic}/dead-letters", "topic", "orders", "limit", "2");
        Answer second = queue.call(
                "GET /v1/topics/{topic}/dead-letters",
                "topic",
                "orders",
                "cursor",
                SeveralLogsTest.values(first, "next_cursor").get(0));
        assertEquals(
                List.of("0", "1", "2"),
                Stream.of(first, second)
                        .flatMap(page -> SeveralLogsTest.values(page, "partition").stream())
                        .sorted()
                        .toList());
        assertEquals(
                List.of("3"),
                SeveralLogsTest.values(
                        queue.call(
                                "POST /v1/topics/{topic}/dead-letters/redrive", "topic", "orders", "reason", "mended"),
                        "redriven"));
    }

    @Test
    void aNameComesAgainOnlyWhenEveryLogHasDeletedItsMessages() {
        send(0, 1, 2);
        // The node stops after the home has decided.
        plain.call("DELETE /v1/topics/{topic}", "topic", "orders");
        assertInstanceOf(Unavailable.class, queue.call("PUT /v1/topics/{topic}", "topic", "orders"));

        List<Errand<Topics>> errands = new ArrayList<>();
        queue.ask(new Verb.Inquiry<>(
                ID.route(), (rows, now) -> Lookup.done(errands::addAll, OptionalParts.errands(queue.feature(), rows))));
        for (Errand<Topics> errand : errands) {
            queue.submit(new Verb.Intent<>(errand.to(), errand.command()));
            queue.submit(new Verb.Intent<>(errand.from(), errand.then()));
        }
        create();
        // A late copy of the deletion changes nothing.
        errands.forEach(errand -> queue.submit(new Verb.Intent<>(errand.to(), errand.command())));

        assertEquals(List.of("0", "0", "0", "0", "0", "0"), ends());
    }

    private Answer send(long... partitions) {
        return post(LongStream.of(partitions)
                .mapToObj(one -> Map.of("partition", one, "value", "v"))
                .toList());
    }

    private Answer post(List<?> messages) {
        return queue.call("POST /v1/topics/{topic}/messages", "topic", "orders", "messages", messages);
    }

    private Answer group(String action, Object... fields) {
        return queue.call(
                "POST /v1/groups/{group}/" + action,
                Stream.concat(Stream.of("group", "g"), Stream.of(fields)).toArray());
    }

    private List<String> ends() {
        return SeveralLogsTest.values(queue.call("GET /v1/topics/{topic}/partitions", "topic", "orders"), "end_offset");
    }
}
