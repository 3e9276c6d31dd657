package io.windlass.features.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.http.ReadMessage;
import io.windlass.features.queue.kafka.KafkaBroker;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.Committed;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberId;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A consumer group whose coordinator and two topics are in three different logs. */
public class SeveralLogsTest {
    private static final String GROUP = nameIn(0);
    private static final String FIRST = nameIn(1);
    private static final String SECOND = nameIn(2);
    private static final GroupId ID = new GroupId(0, GROUP);

    private final KafkaBroker broker = new KafkaBroker(Unpacker.NONE, new NoTables());
    private final CalledGroup<Topics> queue = CalledGroup.of(new QueueFeature(Unpacker.NONE), 3);

    @BeforeEach
    void sendToBothTopics() {
        for (String topic : List.of(FIRST, SECOND)) {
            put(topic, 2);
            send(topic, 0, "old " + topic);
        }
    }

    @Test
    void aPollAndItsAcknowledgementReachBothTopics() {
        List<String> receipts = values(poll("m1"), "receipt");

        assertEquals(Set.of(FIRST + "-0-0-1.2", SECOND + "-0-0-1.2"), Set.copyOf(receipts));
        assertEquals(List.of("2"), values(post("ack", "receipts", receipts), "counted"));
        assertEquals(List.of("1", "0", "1", "0"), values(group(), "committed"));
        assertEquals(List.of(), values(poll("m1"), "receipt"));
    }

    @Test
    void membersSharePartitionsThatWereAddedInAnotherLog() {
        poll("m1");
        poll("m2");
        put(FIRST, 4);
        poll("m1");

        assertEquals(6, values(group(), "lag").size());
        assertEquals(3, values(poll("m2"), "partition").size());
    }

    @Test
    void aBusyPartitionDoesNotStarveAnother() {
        poll("m1");
        send(FIRST, 1, "waits");
        send(FIRST, 0, "later");

        Answer one = post("poll", "member", "m1", "topics", List.of(FIRST), "limit", 1L);

        assertEquals(List.of("waits"), values(one, "value"));
    }

    @Test
    void aCommitOfAStrangerChangesNoLogAndOneWithAWrongPartitionTheOthers() {
        assertInstanceOf(Rejected.class, commit(new MemberId(ID, "stranger", 1), 0));
        assertEquals(List.of(), committed());

        commit(new MemberId(ID, "", -1), -1);

        assertEquals(1, committed().size());
    }

    @Test
    void aGroupIsListedOnceAndRemovedFromAllLogs() {
        commit(new MemberId(ID, "", -1), 0);
        List<ReaderGroups.GroupState> listed = new ArrayList<>();
        run(broker.groups(0, List.of(), listed::addAll));
        assertEquals(1, listed.size());
        assertEquals(2, committed().size());

        run(broker.removeGroup(ID));

        assertEquals(List.of(), committed());
    }

    @Test
    void aLivingGroupKeepsItsOffsetsInTheLogOfAQuietTopic() {
        commit(new MemberId(ID, "", -1), 0);
        put("busy", 1);

        for (int week = 0; week < 20; week++) {
            post("poll", "member", "m1", "topics", List.of("busy"));
            pass(Duration.ofDays(7));
        }

        assertEquals(2, committed().size());
    }

    @Test
    void anIdleGroupLeavesAllLogsHoweverLongTheirMessagesStay() {
        queue.call("PUT /v1/topics/{topic}", "topic", FIRST, "retention_hours", 80_000L);
        commit(new MemberId(ID, "", -1), 0);

        pass(Duration.ofDays(29));
        assertEquals(2, committed().size());
        pass(Duration.ofDays(2));
        pass(Duration.ofDays(31));
        assertEquals(List.of(), committed());
    }

    @Test
    void pagesOfTopicsRunThroughAllLogs() {
        List<String> names = Stream.of(FIRST, SECOND).sorted().toList();

        Answer first = queue.call("GET /v1/topics", "limit", "1");
        Answer second = queue.call(
                "GET /v1/topics", "cursor", values(first, "next_cursor").get(0));

        assertEquals(names.subList(0, 1), values(first, "topic"));
        assertEquals(names.subList(1, 2), values(second, "topic"));
    }

    @Test
    void aFetchThatWaitedInVainForMoreReturnsTheBatchesInTheRequestedOrder() {
        List<Broker.Wanted> wanted = Stream.of(SECOND, FIRST)
                .map(topic -> new Broker.Wanted(new Broker.NamedPartition(topic, 0), 0, 1 << 20))
                .toList();
        List<Broker.Found> found = new ArrayList<>();

        run(broker.fetch(
                0, wanted, new Broker.FetchLimits(10_000, 1 << 20, 1, false), new MappingLease(0), found::addAll));

        assertEquals(
                List.of("old " + SECOND, "old " + FIRST),
                found.stream()
                        .map(one -> Batches.messages(new Batch(Batches.joined(one.batches())))
                                .get(0))
                        .map(one -> ReadMessage.of(0, 0, one).value().orElseThrow())
                        .toList());
    }

    private static String nameIn(int log) {
        return IntStream.range(0, 100)
                .mapToObj(i -> "name" + i)
                .filter(name -> new Logs(0, 3, Spreading.NONE).of(name) == log)
                .findFirst()
                .orElseThrow();
    }

    /** All values of a member in an answer, at any depth. */
    public static List<String> values(Answer answer, String member) {
        return Pattern.compile("\"" + member + "\":\"?([^\",}]*)")
                .matcher(JsonText.of(answer))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private void put(String topic, long partitions) {
        queue.call("PUT /v1/topics/{topic}", "topic", topic, "partitions", partitions);
    }

    private void send(String topic, long partition, String value) {
        var messages = List.of(Map.of("partition", partition, "value", value));
        queue.call("POST /v1/topics/{topic}/messages", "topic", topic, "messages", messages);
    }

    private Answer poll(String member) {
        return post("poll", "member", member, "topics", List.of(FIRST, SECOND));
    }

    private Answer post(String action, Object... fields) {
        return queue.call(
                "POST /v1/groups/{group}/" + action,
                Stream.concat(Stream.of("group", GROUP), Stream.of(fields)).toArray());
    }

    private Answer group() {
        return queue.call("GET /v1/groups/{group}", "group", GROUP);
    }

    private Answer commit(MemberId member, int secondPartition) {
        return run(broker.commit(
                member,
                List.of(
                        new Committed(new Broker.NamedPartition(FIRST, 0), 1, ""),
                        new Committed(new Broker.NamedPartition(SECOND, secondPartition), 1, "")),
                none -> {}));
    }

    private List<Committed> committed() {
        List<Committed> all = new ArrayList<>();
        run(broker.committed(ID, List.of(), all::addAll));
        return all;
    }

    private void pass(Duration time) {
        queue.partitions().forEach(log -> new CalledFeature<>(queue.feature(), log).pass(time));
        Plans.runDue(queue.partitions());
    }

    private Answer run(Plan<Topics> plan) {
        return Plans.run(plan, queue.partitions());
    }
}
