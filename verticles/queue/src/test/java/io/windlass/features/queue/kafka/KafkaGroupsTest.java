package io.windlass.features.queue.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.ReaderGroups.Committed;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupId;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupState;
import io.windlass.kernel.spi.queue.ReaderGroups.Joining;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberId;
import io.windlass.kernel.spi.queue.ReaderGroups.MemberState;
import io.windlass.kernel.spi.queue.ReaderGroups.Protocol;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaGroupsTest {
    private static final GroupId GROUP = new GroupId(0, "shipping");
    private static final ByteBuffer BYTES = ByteBuffer.allocate(4);
    private static final int PATIENCE_MILLIS = 10_000;

    private final KafkaBroker broker = new KafkaBroker(Unpacker.NONE, new NoTables());
    private final CalledFeature<Topics> queue = new CalledFeature<>(new QueueFeature(Unpacker.NONE));
    private final LiveRun<Topics> run = queue.live();

    @Test
    void whoStillWaitsWhenAnotherComesHearsOfItsOwnGeneration() {
        join("a", true);
        join("b", true);
        assertEquals(1, joined("a"));
        assertEquals("group-rebalancing", refusal(assign("a", 1)));
        assertEquals("group-rebalancing", refusal(joinedAnswer("b")));
        join("a", false);
        assertEquals(2, joined("a"));
        assertEquals(2, joined("b"));
    }

    @Test
    void aMemberThatDoesNotJoinAgainIsLeftBehind() {
        join("a", true);
        assertInstanceOf(Answer.Accepted.class, assign("a", 1));
        join("b", true);
        queue.pass(Duration.ofMillis(PATIENCE_MILLIS));
        assertEquals("member-unknown", refusal(joinedAnswer("a")));
        assertEquals(2, joined("b"));
    }

    @Test
    void theSharesOfTheLeaderReachTheOthers() {
        join("a", true);
        join("b", true);
        join("a", false);
        assertInstanceOf(Answer.Accepted.class, assign("a", 2));
        List<GroupState> told = new ArrayList<>();
        run.ask(broker.assigned(new MemberId(GROUP, "b", 2), 0, told::add).question());
        assertEquals("Stable", told.get(0).phase());
        assertEquals(BYTES, told.get(0).members().get(0).assignment());
    }

    @Test
    void aMemberKeepsHowFarItHasReadBeforeItJoinsAnew() {
        queue.call("PUT /v1/topics/{topic}", "topic", "orders");
        join("a", true);
        assign("a", 1);
        join("b", true);
        assertInstanceOf(Answer.Accepted.class, commit("a", 1, 7));
        assertEquals("generation-over", refusal(commit("a", 0, 8)));
        assertEquals("group-has-members", refusal(commit("", -1, 8)));
        join("a", false);
        assertEquals("generation-over", refusal(commit("a", 1, 8)));
        assertEquals(7, committed());
    }

    @Test
    void aConsumerThatHasLostItsIdCannotCommitToAnEmptyGroup() {
        queue.call("PUT /v1/topics/{topic}", "topic", "orders");
        commit("", -1, 2);
        assertEquals("member-unknown", refusal(commit("", 1, 4)));
        assertEquals(2, committed());
    }

    @Test
    void aBatchThatIsTooLargeIsToldApartFromABrokenOne() {
        Broker.NamedPartition lane = new Broker.NamedPartition("orders", 0);
        assertTrue(
                broker.append(0, lane, ByteBuffer.allocate(17 << 20)).toString().contains("command-too-large"));
        assertTrue(broker.append(0, lane, ByteBuffer.allocate(80)).toString().contains("unsound-batch"));
    }

    @Test
    void aStaticMemberTakesItsOwnPlaceAndFencesItsEarlierProcess() {
        String old = ReaderGroups.staticId("pod", new UUID(0, 1).toString());
        String fresh = ReaderGroups.staticId("pod", new UUID(0, 2).toString());
        join(old, true);
        submit(broker.assign(new MemberId(GROUP, old, 1), List.of(new MemberState(old, "", BYTES, BYTES))));

        join(fresh, true);

        List<GroupState> told = new ArrayList<>();
        run.ask(broker.assigned(new MemberId(GROUP, fresh, 1), 0, told::add).question());
        assertEquals(
                new GroupState(
                        "shipping",
                        "Stable",
                        1,
                        "consumer",
                        "range",
                        fresh,
                        List.of(new MemberState(fresh, "client", BYTES, BYTES))),
                told.get(0));
        assertEquals("member-fenced", refusal(submit(broker.beat(new MemberId(GROUP, old, 1)))));
        assertEquals("member-fenced", refusal(commit(old, 1, 7)));
    }

    @Test
    void aRebalanceDoesNotWaitForTheEarlierProcessOfAStaticMember() {
        String fresh = ReaderGroups.staticId("pod", new UUID(0, 2).toString());
        join(ReaderGroups.staticId("pod", new UUID(0, 1).toString()), true);

        join(fresh, true);

        assertTrue(joined(fresh) > 1);
    }

    @ParameterizedTest
    @CsvSource({"-1,0", "-2,1", "-7,1"})
    void aNegativeOffsetComesBackAsItWasAndHttpTakesItAsLatestOrEarliest(long offset, int lag) {
        queue.call("PUT /v1/topics/{topic}", "topic", "orders");
        queue.call("POST /v1/topics/{topic}/messages", "topic", "orders", "messages", List.of(Map.of()));

        commit("", -1, offset);

        assertEquals(offset, committed());
        assertTrue(queue.call("GET /v1/groups/{group}", "group", "shipping").contains("\"lag\":" + lag));
    }

    @Test
    void aWrongPartitionDoesNotKeepTheOthersFromBeingCommitted() {
        queue.call("PUT /v1/topics/{topic}", "topic", "orders");
        Broker.NamedPartition wrong = new Broker.NamedPartition("orders", 1);
        List<ReaderGroups.Refusal> refusals = new ArrayList<>();

        Plans.run(
                broker.commit(
                        new MemberId(GROUP, "", -1),
                        List.of(
                                new Committed(wrong, 3, ""),
                                new Committed(new Broker.NamedPartition("orders", 0), 7, "")),
                        refusals::addAll),
                List.of(run));

        assertEquals(List.of(new ReaderGroups.Refusal(wrong, "partition-not-found")), refusals);
        assertEquals(7, committed());
    }

    private Answer commit(String member, int generation, long offset) {
        return Plans.run(
                broker.commit(
                        new MemberId(GROUP, member, generation),
                        List.of(new Committed(new Broker.NamedPartition("orders", 0), offset, "")),
                        none -> {}),
                List.of(run));
    }

    private long committed() {
        List<Committed> told = new ArrayList<>();
        Plans.run(broker.committed(GROUP, List.of(), told::addAll), List.of(run));
        return told.get(0).offset();
    }

    private void join(String member, boolean isNew) {
        submit(broker.join(new Joining(
                new MemberId(GROUP, member, -1),
                isNew,
                "client",
                PATIENCE_MILLIS,
                PATIENCE_MILLIS,
                "consumer",
                List.of(new Protocol("range", BYTES)))));
    }

    private Answer assign(String member, int generation) {
        List<MemberState> shares =
                List.of(new MemberState("a", "", BYTES, BYTES), new MemberState("b", "", BYTES, BYTES));
        return submit(broker.assign(new MemberId(GROUP, member, generation), shares));
    }

    private Answer submit(Verb.Intent<Topics> intent) {
        Answer answer = run.submit(intent.command());
        run.commitAll();
        return answer;
    }

    private Answer joinedAnswer(String member) {
        return run.ask(
                broker.joined(new MemberId(GROUP, member, -1), 0, state -> {}).question());
    }

    private int joined(String member) {
        List<GroupState> told = new ArrayList<>();
        Answer answer = run.ask(
                broker.joined(new MemberId(GROUP, member, -1), 0, told::add).question());
        assertInstanceOf(Answer.Accepted.class, answer);
        return told.get(0).generation();
    }

    private static String refusal(Answer answer) {
        return assertInstanceOf(Rejected.class, answer).rejection().code();
    }
}
