package io.windlass.features.queue.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.KafkaUser;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import io.windlass.kernel.spi.queue.TransactionCoordinator.Transactor;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Transactions over three logs against a model, while nodes stop in the middle of requests, old
 * commands arrive again, producers restart and transactions time out.
 */
class TransactionsModelTest {
    private static final int LANES = 4;
    private static final int TIMEOUT_MILLIS = 60_000;

    private final KafkaUser user = new KafkaUser(Unpacker.NONE, 3);
    private final TransactionCoordinator<Topics> coordinator = user.broker.transactions();
    private final List<SortedMap<Long, String>> committed =
            Stream.<SortedMap<Long, String>>generate(TreeMap::new).limit(LANES).toList();
    private final List<Program> programs = new ArrayList<>();

    /** The commands for other logs that a stopped node may still deliver. */
    private final List<Plan.Submit<Topics>> late = new ArrayList<>();

    private Random random;

    private static Broker.NamedPartition lane(int partition) {
        return new Broker.NamedPartition("orders", partition);
    }

    /** A transactional producer, which commits offsets for a group of its name. */
    private final class Program {
        private final String name;
        private final Map<Integer, SortedMap<Long, String>> written = new TreeMap<>();
        private final Map<Integer, Long> staged = new TreeMap<>();
        private final Map<Integer, Long> offsets = new TreeMap<>();
        private Transactor session;
        private int[] sequences;

        Program(String name) {
            this.name = name;
            restart();
        }

        void restart() {
            boolean wasOpen = !written.isEmpty();
            Transactor zombie = session;
            session = user.init(name, TIMEOUT_MILLIS);
            if (wasOpen) {
                int partition = written.keySet().iterator().next();
                assertRefused(
                        QueueRejection.PRODUCER_FENCED,
                        user.produce(lane(partition), batch(zombie, partition, "zombie=1")));
                assertRefused(QueueRejection.PRODUCER_FENCED, user.queue.run(coordinator.end(zombie, true)));
            }
            sequences = new int[LANES];
            written.clear();
            staged.clear();
        }

        private Batch batch(Transactor as, int partition, String message) {
            return Batches.transactional(
                    KafkaUser.batch(List.of(message)), as.producer(), as.epoch(), sequences[partition]);
        }

        void send() {
            int partition = random.nextInt(LANES);
            repeat(() -> coordinator.extend(session, List.of(lane(partition)), none -> {}));
            String message = name + "=" + random.nextInt();
            long offset = AnswerNumbers.of(user.produce(lane(partition), batch(session, partition, message)), "offset");
            assertTrue(offset >= 0);
            sequences[partition]++;
            written.computeIfAbsent(partition, none -> new TreeMap<>()).put(offset, message);
        }

        void abortByOperator() {
            Answer answer = user.queue.run(coordinator.abort(0, session.producer(), session.epoch()));
            if (written.isEmpty() && staged.isEmpty()) {
                assertRefused(QueueRejection.TRANSACTION_NOT_OPEN, answer);
                return;
            }
            assertRefused(QueueRejection.PRODUCER_FENCED, user.queue.run(coordinator.end(session, true)));
            restart();
        }

        void stage() {
            int partition = random.nextInt(LANES);
            long offset = random.nextInt(1_000);
            repeat(() -> coordinator.stage(
                    session,
                    new ReaderGroups.MemberId(group(), "", -1),
                    List.of(new ReaderGroups.Committed(lane(partition), offset, ""))));
            staged.put(partition, offset);
        }

        /** The producer may die with the node, and then its successor finds the outcome. */
        void end(boolean isCommit) {
            if (written.isEmpty() && staged.isEmpty()) {
                return;
            }
            run(coordinator.end(session, isCommit), 1 + random.nextInt(6));
            user.queue.run(coordinator.abortOrphans());
            if (isCommit) {
                written.forEach(
                        (partition, messages) -> committed.get(partition).putAll(messages));
                offsets.putAll(staged);
            }
            Set<Integer> lanes = Set.copyOf(written.keySet());
            written.clear();
            staged.clear();
            if (random.nextInt(4) == 0) {
                repeat(() -> coordinator.init(session, TIMEOUT_MILLIS));
                restart();
                return;
            }
            carry();
            lanes.forEach(partition -> assertRefused(
                    QueueRejection.TRANSACTION_NOT_OPEN,
                    user.produce(lane(partition), batch(session, partition, "late=1"))));
            assertRefused(QueueRejection.TRANSACTION_NOT_OPEN, user.queue.run(coordinator.end(session, !isCommit)));
        }

        private ReaderGroups.GroupId group() {
            return new ReaderGroups.GroupId(0, name);
        }

        void checkOffsets() {
            Map<Integer, Long> found = new TreeMap<>();
            user.queue.run(user.broker.committed(
                    group(),
                    List.of(),
                    all -> all.forEach(one -> found.put(one.lane().partition(), one.offset()))));
            assertEquals(offsets, found);
            Set<Integer> unstable = new TreeSet<>();
            user.queue.run(
                    coordinator.unstable(group(), List.of(), all -> all.forEach(one -> unstable.add(one.partition()))));
            assertEquals(staged.keySet(), unstable);
        }
    }

    @Seeds(6)
    void aTransactionIsReadWholeOrNotAtAll(long seed) {
        random = new Random(seed);
        user.put("orders", LANES);
        List.of("a", "b", "c").forEach(name -> programs.add(new Program(name)));
        for (int step = 0; step < 300; step++) {
            Program program = programs.get(random.nextInt(programs.size()));
            int dice = random.nextInt(100);
            if (dice < 50) {
                program.send();
            } else if (dice < 62) {
                program.stage();
            } else if (dice < 80) {
                program.end(random.nextInt(3) > 0);
            } else if (dice < 84) {
                program.restart();
            } else if (dice < 86) {
                timeOut();
            } else if (dice < 88) {
                program.abortByOperator();
            } else if (dice < 95 && !late.isEmpty()) {
                submit(late.get(random.nextInt(late.size())));
            } else {
                check();
            }
        }
        timeOut();
        check();
        assertEquals(committed.get(0), user.poll(lane(0), "workers"));
        user.pass(Duration.ofDays(8));
        for (LiveRun<Topics> log : user.queue.partitions()) {
            assertEquals(
                    0,
                    log.decided().transactions.ids.count()
                            + log.decided().transactions.enlistments.count());
        }
        user.checkReplay();
    }

    private void timeOut() {
        user.pass(Duration.ofMillis(TIMEOUT_MILLIS));
        carry();
        IntStream.range(0, LANES)
                .mapToObj(partition -> user.fetch(lane(partition), 0, 1, true))
                .forEach(found -> assertEquals(found.end(), found.stableEnd()));
        programs.forEach(Program::restart);
    }

    private void check() {
        for (int partition = 0; partition < LANES; partition++) {
            int own = partition;
            long firstOpen = programs.stream()
                    .filter(one -> one.written.containsKey(own))
                    .mapToLong(one -> one.written.get(own).firstKey())
                    .min()
                    .orElse(Long.MAX_VALUE);
            SortedMap<Long, String> expected = committed.get(partition).headMap(firstOpen);
            assertEquals(expected, user.consume(lane(partition), 0, 1 + random.nextInt(999), true));
            assertEquals(expected, user.read(lane(partition), 1 + random.nextInt(30)));
            assertTrue(user.consume(lane(partition), 0, 9_999, false)
                    .entrySet()
                    .containsAll(committed.get(partition).entrySet()));
        }
        programs.forEach(Program::checkOffsets);
    }

    /** Sends a request whose first attempt may break off. */
    private void repeat(Supplier<Plan<Topics>> request) {
        run(request.get(), random.nextInt(8));
        Answer answer = user.queue.run(request.get());
        if (answer instanceof Rejected rejected && rejected.rejection() == QueueRejection.TRANSACTION_ENDING) {
            carry();
            answer = user.queue.run(request.get());
        }
        assertInstanceOf(Answer.Accepted.class, answer);
    }

    /** Runs the first steps of a plan. */
    private void run(Plan<Topics> plan, int steps) {
        Step<Topics, Answer> step = plan.begin(3);
        for (int i = 0; i < steps && step instanceof Plan.Pending<Topics, Answer> pending; i++) {
            if (pending.action() instanceof Plan.Submit<Topics> submit
                    && (submit.intent().command() instanceof ParticipantCommand.EnlistProducer
                            || submit.intent().command() instanceof ParticipantCommand.WriteMarkers
                            || submit.intent().command() instanceof CoordinatorCommand.ConfirmMarkers)) {
                late.add(submit);
            }
            step = Plans.next(step, user.queue);
        }
    }

    private void submit(Plan.Submit<Topics> step) {
        user.queue.submit(step.intent());
    }

    private void carry() {
        List<Errand<Topics>> errands = new ArrayList<>();
        user.queue
                .partitions()
                .forEach(log -> log.ask((rows, now) -> Lookup.done(errands::addAll, TransactionTimers.errands(rows))));
        for (Errand<Topics> errand : errands) {
            user.queue.submit(new Verb.Intent<>(errand.to(), errand.command()));
            user.queue.submit(new Verb.Intent<>(errand.from(), errand.then()));
        }
    }

    @Test
    void aLongTransactionIsAbortedAlthoughItFillsPagesOfTheIndex() {
        random = new Random(1);
        user.put("orders", LANES);
        Program program = new Program("a");
        for (int i = 0; i < 1_500; i++) {
            program.send();
        }
        user.pass(Duration.ZERO);
        program.restart();
        user.pass(Duration.ZERO);
        check();
        assertTrue(user.queue.partitions().stream()
                .allMatch(log -> log.decided().indexes.hasStored()));
    }

    @Test
    void aMemberThatTheGroupDoesNotHaveStagesNoOffsets() {
        user.put("orders", LANES);
        ReaderGroups.MemberId member = new ReaderGroups.MemberId(new ReaderGroups.GroupId(0, "g"), "gone", 1);
        assertRefused(
                QueueRejection.MEMBER_UNKNOWN,
                user.queue.run(coordinator.stage(
                        user.init("a", 1), member, List.of(new ReaderGroups.Committed(lane(0), 1, "")))));
    }

    @Test
    void aTransactionThatNoCoordinatorKnowsIsAborted() {
        user.put("orders", LANES);
        user.queue.submit(new Verb.Intent<>(
                user.broker.route(0, lane(0)), new ParticipantCommand.EnlistProducer(new Enlistment.Id(0, 77), 0, 1)));
        user.produce(lane(0), Batches.transactional(KafkaUser.batch(List.of("a=1")), 77, 0, 0));
        user.produce(lane(0), KafkaUser.batch(List.of("b=1")));
        assertEquals(Map.of(), user.consume(lane(0), 0, 999, true));

        user.queue.run(coordinator.abortOrphans());

        assertEquals(Map.of(1L, "b=1"), user.consume(lane(0), 0, 999, true));
    }

    @Tag("release")
    @Test
    void aProducerThatHasUsedUpItsEpochsGetsAnotherId() {
        user.put("orders", LANES);
        Transactor first = user.init("a", TIMEOUT_MILLIS);
        Transactor last = first;
        while (last.producer() == first.producer()) {
            assertTrue(last.epoch() < Short.MAX_VALUE);
            last = user.init("a", TIMEOUT_MILLIS);
        }
        assertEquals(0, last.epoch());
        assertRefused(
                QueueRejection.PRODUCER_UNKNOWN, user.queue.run(coordinator.extend(first, List.of(), none -> {})));
    }

    private static void assertRefused(QueueRejection why, Answer answer) {
        assertEquals(why, assertInstanceOf(Rejected.class, answer).rejection());
    }
}
