package io.windlass.server.restart;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TransactionCoordinator.Transactor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;

/** A transactional producer that writes each value to all partitions of a topic, and outlives its cluster. */
final class SurvivingProducer {
    private static final List<Broker.NamedPartition> LANES = IntStream.range(0, SkewedGroup.LOGS)
            .mapToObj(partition -> new Broker.NamedPartition("orders", partition))
            .toList();

    final List<String> acknowledged = new ArrayList<>();
    final List<Transactor> sessions = new ArrayList<>();
    private final SkewedGroup group;
    private final QueueFeature queue;
    private final Broker<Topics> broker;
    private final String name;
    private int sequence;
    private int count;
    private boolean isStopping;

    SurvivingProducer(SkewedGroup group, QueueFeature queue, String name) {
        this.group = group;
        this.queue = queue;
        this.name = name;
        this.broker = queue.broker(new SharedTable.Source() {
            @Override
            public <T extends SharedTable> T shared(Class<T> type) {
                return type.cast(queue.shared(group.rows(queue, 0)));
            }
        });
    }

    void start() {
        run(broker.transactions().init(new Transactor(0, name, -1, -1), 60_000), answer -> {
            sessions.add(new Transactor(
                    0, name, AnswerNumbers.of(answer, "producer"), (int) AnswerNumbers.of(answer, "epoch")));
            sequence = 0;
            next();
        });
    }

    /** Commits the transaction that it was in when its cluster ended. */
    void resume() {
        run(broker.transactions().end(session(), true), answer -> {
            throw new AssertionError("a session has outlasted the restore");
        });
    }

    void stop() {
        isStopping = true;
    }

    private Transactor session() {
        return sessions.get(sessions.size() - 1);
    }

    private void next() {
        if (isStopping) {
            return;
        }
        if (++count % 4 == 0) {
            start();
        } else {
            run(broker.transactions().extend(session(), LANES, none -> {}), begun -> send(name + count, 0));
        }
    }

    private void send(String value, int lane) {
        if (lane == LANES.size()) {
            run(broker.transactions().end(session(), true), ended -> {
                acknowledged.add(value);
                sequence++;
                next();
            });
            return;
        }
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(
                Compression.NONE,
                session().producer(),
                (short) session().epoch(),
                sequence,
                new SimpleRecord(1, value.getBytes(StandardCharsets.UTF_8)));
        run(
                logs -> Plan.submit(SkewedGroup.good(broker.append(0, LANES.get(lane), batch.buffer()))),
                sent -> send(value, lane + 1));
    }

    private void run(Plan<Topics> plan, Consumer<Answer> then) {
        group.run(queue, plan, reply -> {
            if (reply.isAccepted()) {
                then.accept(reply.answer());
            } else {
                start();
            }
        });
    }
}
