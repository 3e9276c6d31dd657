package io.windlass.features.queue.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.features.queue.KafkaUser;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Idle producers give way when memory is short. */
class EvictProducersTest {
    private static final Broker.NamedPartition LANE = new Broker.NamedPartition("orders", 0);

    private final KafkaUser user = new KafkaUser(Unpacker.NONE, 1);
    private final LiveRun<Topics> log = user.queue.partitions().get(0);

    @Test
    void finishedTransactionsOfATenantThatIsShortGoAndOpenOnesStay() {
        end(begin("finished"));
        var open = begin("open");
        assertEquals(List.of(), due(9, 0));
        assertEquals(List.of(), due(11, 7));

        due(600, 0).forEach(log::submit);

        assertEquals(List.of(1L, 1L, 1L), rows());
        end(open);
        user.checkReplay();
    }

    @Test
    void aProducerThatHasGoneOnMeanwhileStays() {
        end(begin("job"));
        List<Command<Topics>> late = due(11, 0);
        var again = begin("job");

        late.forEach(log::submit);

        assertEquals(List.of(1L, 1L, 1L), rows());
        end(again);
    }

    @Test
    void aProducerWithSeveralTransactionsCommitsAfterAPause() {
        var session = begin("steady");
        end(session);
        end(begin(session, 1));
        end(begin("once"));

        due(290, 0).forEach(log::submit);

        assertEquals(List.of(1L, 0L, 0L), rows());
        end(begin(session, 2));
        assertEquals(List.of("a=0", "a=1", "a=0", "a=2"), stored());
        due(301, 0).forEach(log::submit);
        assertEquals(List.of(0L, 0L, 0L), rows());
        log.commitAll();
        user.checkReplay();
    }

    @Test
    void aProducerThatReturnsAfterItsEvictionKeepsItsIdOverTheNextPause() {
        var evicted = begin("slow");
        end(evicted);
        due(11, 0).forEach(log::submit);
        assertEquals(List.of(0L, 0L, 0L), rows());
        assertInstanceOf(
                Answer.Accepted.class, user.queue.run(user.broker.transactions().init(evicted, 900_000)));

        due(290, 0).forEach(log::submit);

        assertEquals(List.of(1L, 0L, 0L), rows());
    }

    @Test
    void theRepeatedBatchesOfAnEvictedProducerAreNotStoredAgain() {
        user.put("orders", 1);
        produce(7, 0, 1);
        evictAfter(Duration.ofMinutes(6));

        produce(7, 0, 1, 2, 1);
        produce(8, 0);
        evictAfter(Duration.ofHours(23));
        produce(7, 1, 2, 3);

        assertEquals(List.of("7=0", "7=1", "7=2", "8=0", "7=3"), stored());
        user.checkReplay();
    }

    @Test
    void aProducerThatReusesASequenceNumberCanBeEvictedAgain() {
        user.put("orders", 1);
        produce(7, 5);
        evictAfter(Duration.ofMinutes(6));
        produce(7, 4, 5);
        evictAfter(Duration.ofMinutes(6));

        produce(7, 4, 5);

        assertEquals(List.of("7=5", "7=4", "7=5"), stored());
        user.checkReplay();
    }

    private void produce(long producer, int... numbers) {
        for (int number : numbers) {
            var batch = Batches.idempotent(KafkaUser.batch(List.of(producer + "=" + number)), producer, number);
            assertInstanceOf(Answer.Accepted.class, user.produce(LANE, batch));
        }
    }

    private void evictAfter(Duration silence) {
        user.pass(silence);
        due(silence.toSeconds(), 0).forEach(log::submit);
        assertEquals(0, log.decided().producers.count());
    }

    private List<String> stored() {
        return List.copyOf(user.read(LANE, 100).values());
    }

    private List<Long> rows() {
        Topics rows = log.decided();
        return List.of(rows.transactions.ids.count(), rows.transactions.enlistments.count(), rows.producers.count());
    }

    private List<Command<Topics>> due(long seconds, int tenant) {
        List<Command<Topics>> due = new ArrayList<>();
        log.ask((rows, now) -> Lookup.done(
                due::addAll,
                EvictProducers.due(
                        rows, Deadlines.at(now.timeNanos() + seconds * 1_000_000_000), one -> one == tenant)));
        return due;
    }

    private TransactionCoordinator.Transactor begin(String name) {
        user.put("orders", 1);
        return begin(user.init(name, 900_000), 0);
    }

    private TransactionCoordinator.Transactor begin(TransactionCoordinator.Transactor session, int sequence) {
        user.queue.run(user.broker.transactions().extend(session, List.of(LANE), none -> {}));
        var batch = KafkaUser.batch(List.of("a=" + sequence));
        user.produce(LANE, Batches.transactional(batch, session.producer(), session.epoch(), sequence));
        return session;
    }

    private void end(TransactionCoordinator.Transactor session) {
        assertInstanceOf(
                Answer.Accepted.class, user.queue.run(user.broker.transactions().end(session, true)));
    }
}
