package io.windlass.server.simulation.queue;

import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.TransactionCoordinator.Transactor;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Violation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;

/**
 * A producer of Kafka that writes to a compacted topic in transactions. It commits some, aborts
 * some, and leaves some to its successor.
 */
final class TransactionalWriter {
    static final String TOPIC = "state";

    private static final Broker.NamedPartition LANE = new Broker.NamedPartition(TOPIC, 0);
    private static final int TRANSACTIONS = 25;
    private static final int KEYS = 12;

    private final Broker<Topics> broker;
    private final Chance chance;
    private final BiConsumer<Plan<Topics>, Consumer<Answer>> caller;
    private final Consumer<Runnable> pause;

    /** The values that its committed transactions add up to. */
    private final Map<String, String> committed = new TreeMap<>();

    private Transactor session = new Transactor(0, "writer", -1, -1);
    private int sequence;
    private int left = TRANSACTIONS;

    /**
     * Creates a writer.
     *
     * @param caller repeats a plan until it has an outcome
     */
    TransactionalWriter(
            Broker<Topics> broker,
            Chance chance,
            BiConsumer<Plan<Topics>, Consumer<Answer>> caller,
            Consumer<Runnable> pause) {
        this.broker = broker;
        this.chance = chance;
        this.caller = caller;
        this.pause = pause;
    }

    void begin() {
        List<TopicCatalog.Edit> edits = List.of(
                edit("cleanup.policy", "compact"),
                edit("max.compaction.lag.ms", "100"),
                edit("delete.retention.ms", "500"));
        run(
                broker.change(0, new TopicCatalog.Change(TOPIC, TopicCatalog.Mode.PUT, Optional.empty(), edits), false),
                made -> restart());
    }

    private static TopicCatalog.Edit edit(String name, String value) {
        return TopicCatalog.Edit.of(name, Optional.of(value));
    }

    /** An attempt that was given up can still come, and fence the one that was answered. */
    private void restart() {
        run(broker.transactions().init(new Transactor(0, "writer", -1, -1), 900_000), answer -> {
            session = new Transactor(
                    0, "writer", AnswerNumbers.of(answer, "producer"), (int) AnswerNumbers.of(answer, "epoch"));
            sequence = 0;
            next();
        });
    }

    private void next() {
        if (left-- > 0) {
            pause.accept(() -> run(
                    broker.transactions().extend(session, List.of(LANE), none -> {}),
                    begun -> send(new TreeMap<>(), chance.between(1, 4))));
        }
    }

    private void send(Map<String, String> written, int more) {
        if (more == 0) {
            end(written);
            return;
        }
        String key = "k" + chance.between(1, KEYS);
        String value = chance.between(0, 4) == 0 ? null : left + " " + more + "x".repeat(200);
        written.put(key, value);
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(
                Compression.NONE,
                session.producer(),
                (short) session.epoch(),
                sequence++,
                new SimpleRecord(
                        1,
                        key.getBytes(StandardCharsets.UTF_8),
                        value == null ? null : value.getBytes(StandardCharsets.UTF_8)));
        Verb.Intent<Topics> append = ((Read.Good<Verb.Intent<Topics>>) broker.append(0, LANE, batch.buffer())).value();
        run(logs -> Plan.submit(append), sent -> send(written, more - 1));
    }

    private void end(Map<String, String> written) {
        int dice = chance.between(1, 6);
        if (dice == 1) {
            restart();
            return;
        }
        run(broker.transactions().end(session, dice > 2), ended -> {
            if (dice > 2) {
                written.forEach((key, value) -> committed.compute(key, (same, old) -> value));
            }
            next();
        });
    }

    private void run(Plan<Topics> plan, Consumer<Answer> then) {
        caller.accept(plan, answer -> {
            if (answer instanceof Rejected rejected
                    && rejected.rejection().code().equals("producer-fenced")) {
                restart();
                return;
            }
            Violation.unless(answer instanceof Answer.Accepted, () -> "refused: " + answer);
            then.accept(answer);
        });
    }

    /** Checks the values that a reader of the whole topic ends up with. */
    void check(Map<String, String> read) {
        Violation.unless(read.equals(committed), () -> "state: " + read + " instead of " + committed);
    }
}
