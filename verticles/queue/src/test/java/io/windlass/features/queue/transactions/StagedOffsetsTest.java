package io.windlass.features.queue.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.features.queue.KafkaUser;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import io.windlass.kernel.spi.queue.TransactionCoordinator.Transactor;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Offsets in transactions, beside other commits of their group. */
class StagedOffsetsTest {
    private static final Broker.NamedPartition LANE = new Broker.NamedPartition("orders", 0);

    private final KafkaUser user = new KafkaUser(Unpacker.NONE, 1);
    private final TransactionCoordinator<Topics> coordinator = user.broker.transactions();

    @BeforeEach
    void fill() {
        user.put("orders", 1);
        user.produce(LANE, KafkaUser.batch(List.of("a=0", "b=1", "c=2", "d=3")));
    }

    @Test
    void aPollWaitsForTheOffsetOfAnOpenTransaction() {
        Transactor open = stage("t", 3);
        assertEquals(Set.of(), polled());

        end(open, true);
        assertEquals(Set.of(3L), polled());
    }

    @Test
    void aCommitAfterTheStagingOutlastsTheTransaction() {
        Transactor open = stage("t", 3);
        Map<String, Object> offset = Map.of("topic", "orders", "partition", 0L, "offset", "2");
        user.queue.call("POST /v1/groups/{group}/offsets", "group", "g", "offsets", List.of(offset));

        end(open, true);
        assertEquals(Set.of(2L, 3L), polled());
    }

    @Test
    void theOffsetThatWasStagedLastCountsUnlessItIsAborted() {
        Transactor first = stage("first", 1);
        Transactor second = stage("second", 2);
        Transactor third = stage("third", 3);

        end(third, false);
        end(second, true);
        end(first, true);
        assertEquals(Set.of(2L, 3L), polled());
        user.checkReplay();
    }

    @Test
    void onePollCrossesTheMarkersOfManyTransactions() {
        Transactor session = user.init("t", 60_000);
        for (int i = 0; i < 30; i++) {
            user.queue.run(coordinator.extend(session, List.of(LANE), none -> {}));
            user.produce(
                    LANE,
                    Batches.transactional(KafkaUser.batch(List.of("k=v")), session.producer(), session.epoch(), i));
            end(session, i % 3 > 0);
        }

        Answer polled = user.queue.call(
                "POST /v1/groups/{group}/poll", "group", "g", "member", "m", "topics", List.of("orders"));

        assertEquals(4 + 20, JsonText.of(polled).split("receipt", -1).length - 1);
    }

    private Transactor stage(String name, long offset) {
        Transactor session = user.init(name, 60_000);
        assertInstanceOf(
                Answer.Accepted.class,
                user.queue.run(coordinator.stage(
                        session,
                        new ReaderGroups.MemberId(new ReaderGroups.GroupId(0, "g"), "", -1),
                        List.of(new ReaderGroups.Committed(LANE, offset, "")))));
        return session;
    }

    private void end(Transactor session, boolean isCommit) {
        assertInstanceOf(Answer.Accepted.class, user.queue.run(coordinator.end(session, isCommit)));
    }

    private Set<Long> polled() {
        return user.poll(LANE, "g").keySet();
    }
}
