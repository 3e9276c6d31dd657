package io.windlass.features.queue.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.KafkaUser;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.SendOutbox;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends for three logs, while nodes stop, logs refuse, and old commands arrive again. */
class AtomicSendModelTest {
    private static final Topic.Id ID = new Topic.Id(0, "orders");
    private static final int LOGS = 3;

    private final KafkaUser user = new KafkaUser(Unpacker.NONE, LOGS);
    private final List<Verb.Intent<Topics>> late = new ArrayList<>();
    private final List<String> accepted = new ArrayList<>();

    @BeforeEach
    void create() {
        user.put("orders", LOGS);
    }

    @Seeds(8)
    void aRequestIsStoredOnceInAllLogsOrInNone(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 120; step++) {
            int dice = random.nextInt(10);
            if (dice < 6) {
                List<String> messages = new ArrayList<>();
                for (int i = 2 + random.nextInt(2); i > 0; i--) {
                    int bytes = random.nextInt(10) == 0 ? 40_000 : 1;
                    messages.add(step + "." + i + "=" + "x".repeat(bytes));
                }
                send(random.nextInt(LOGS), messages, random.nextInt(14), random.nextInt(14));
            } else if (dice < 9 && !late.isEmpty()) {
                user.queue.submit(late.get(random.nextInt(late.size())));
            } else {
                carry();
            }
        }
        while (carry()) {}
        late.forEach(user.queue::submit);

        assertEquals(keys(accepted), keys(stored()));
        assertTrue(stored().containsAll(accepted));
        user.checkReplay();
    }

    @Test
    void aNewerMessageDoesNotOvertakeTheParcelOfAFailedRequest() {
        Supplier<Answer> newer = () -> user.queue.call(
                "POST /v1/topics/{topic}/messages",
                "topic",
                "orders",
                "messages",
                List.of(Map.of("partition", 1L, "key", "c", "value", "1")));
        send(home(), List.of("a=1", "b=1"), 99, 4);

        assertInstanceOf(Unavailable.class, newer.get());
        carry();
        assertInstanceOf(Answer.Accepted.class, newer.get());
        assertEquals(List.of("a=1", "b=1", "c=1"), stored());
    }

    @Test
    void finishedRequestsLeaveNoGrowingRows() {
        send(0, List.of("a=1", "b=1", "c=1"), 99, 99);
        long before = outboxRows();
        for (int i = 0; i < 20; i++) {
            send(0, List.of("a=1", "b=1", "c=1"), 99, 99);
        }

        assertEquals(before, outboxRows());
        assertEquals(63, stored().size());
    }

    @Test
    void aParcelDoesNotReachTheSuccessorOfItsTopic() {
        send(0, List.of("a=1", "b=1"), 3, 99);
        user.queue.call("DELETE /v1/topics/{topic}", "topic", "orders");
        create();

        assertTrue(carry());
        assertFalse(carry());
        assertEquals(List.of(), stored());
    }

    @Test
    void aSourceThatWasRestoredToAnEarlierTimeUsesNoNumberTwice() {
        Send send = send(1, "old=1");
        int number = user.queue
                .partitions()
                .get(1)
                .decided()
                .topics
                .find(ID)
                .orElseThrow()
                .number();
        user.queue.submit(new Verb.Intent<>(
                ID.route().shifted(1 - home()),
                new OutboxCommand.DeliverParcel(new SendOutbox.Serial(0, 50), 49, number, send)));

        send(0, List.of("a=1", "b=1"), 99, 99);

        assertEquals(List.of("a", "b", "old"), keys(stored()));
    }

    /**
     * Sends a message to each log from {@code first} on. The node stops after {@code steps}, and
     * the step {@code failing} finds no leader.
     */
    private void send(int first, List<String> messages, int steps, int failing) {
        List<Map.Entry<Integer, Send>> sends = new ArrayList<>();
        for (String message : messages) {
            int log = (first + sends.size()) % LOGS;
            sends.add(Map.entry(log, send(log, message)));
        }
        Step<Topics, Answer> step = new AtomicSend(LOGS, LOGS, sends, results -> Logs.DONE).begin();
        for (int i = 0; i < steps && step instanceof Plan.Pending<Topics, Answer> pending; i++) {
            var execute = (Plan.Submit<Topics>) pending.action();
            Command<Topics> command = execute.intent().command();
            if (!(command instanceof OutboxCommand.StageParcels)) {
                late.add(execute.intent());
            } else if (i != failing) {
                accepted.addAll(messages);
            }
            step = pending.next()
                    .apply(
                            i == failing
                                    ? new Unavailable(Unavailable.Reason.NO_LEADER, "")
                                    : user.queue.submit(execute.intent()));
        }
        if (!(step instanceof Plan.Pending)) {
            if (step.answer() instanceof Unavailable failed) {
                assertEquals(accepted.containsAll(messages), failed.reason().status() == 504);
            } else {
                assertTrue(stored().containsAll(messages));
            }
        }
    }

    private static Send send(int log, String message) {
        int partition = Math.floorMod(log - home(), LOGS);
        Batch batch = KafkaUser.batch(List.of(message));
        return new Send(ID, List.of(new Send.Part(partition, Optional.empty(), 0, List.of(0), batch)));
    }

    private static int home() {
        return ID.route().partition(LOGS).orElseThrow();
    }

    /** Runs one round of errands, and tells whether there were any. */
    private boolean carry() {
        user.pass(Duration.ofSeconds(5));
        List<Errand<Topics>> errands = new ArrayList<>();
        for (LiveRun<Topics> log : user.queue.partitions()) {
            log.ask((rows, now) -> Lookup.done(errands::addAll, OptionalParts.errands(user.queue.feature(), rows)));
        }
        for (Errand<Topics> errand : errands) {
            Verb.Intent<Topics> intent = new Verb.Intent<>(errand.to(), errand.command());
            late.add(intent);
            assertInstanceOf(Answer.Accepted.class, user.queue.submit(intent));
            user.queue.submit(new Verb.Intent<>(errand.from(), errand.then()));
        }
        return !errands.isEmpty();
    }

    private List<String> stored() {
        return IntStream.range(0, LOGS)
                .mapToObj(partition -> new Broker.NamedPartition("orders", partition))
                .flatMap(lane -> user.consume(lane, 0, 1 << 20, true).values().stream())
                .toList();
    }

    private static List<String> keys(List<String> messages) {
        return messages.stream()
                .map(one -> one.substring(0, one.indexOf('=')))
                .sorted()
                .toList();
    }

    private long outboxRows() {
        long[] rows = {0};
        for (LiveRun<Topics> log : user.queue.partitions()) {
            log.tables()
                    .measure(/* changedOnly= */ false, (table, count) -> rows[0] += table.contains("box-") ? count : 0);
        }
        return rows[0];
    }
}
