package io.windlass.features.queue.external;

import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.RemoteBroker;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Steps of plans that call the Kafka cluster behind {@code queue.backend=kafka}. */
record Remote(RemoteBroker broker) {
    /** A waiting reader asks Kafka for news at this interval, and holds no thread meanwhile. */
    static final long PAUSE_NANOS = 100_000_000;

    /** Runs work on a worker; a failure ends the plan. */
    <T> Step<Topics, T> call(Function<Session, Step<Topics, T>> work) {
        return Plan.call(resume -> broker.call(work, resume, failure -> resume.accept(Plan.refuse(failure))));
    }

    Step<Topics, Answer> pause() {
        return Plan.call(resume -> broker.schedule(() -> resume.accept(Plan.done(Plan.OK)), PAUSE_NANOS));
    }

    /** The reason why Kafka has no such lane. */
    static Optional<Answer> missing(int partitions, int partition) {
        if (partitions == 0) {
            return Optional.of(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
        }
        return partition < partitions
                ? Optional.empty()
                : Optional.of(Answer.rejected(QueueRejection.PARTITION_NOT_FOUND));
    }

    static List<NamedPartition> lanes(String topic, int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(one -> new NamedPartition(topic, one))
                .toList();
    }

    /** The refusal of something that only the embedded queue does. */
    static Answer unsupported(String field, String what) {
        return new Malformed(FieldType.INVALID_FIELD, field, what + " is missing with queue.backend=kafka");
    }

    static Step<Topics, Answer> done(Document document) {
        return Plan.done(Answer.done(document));
    }

    /** The end offsets of lanes, without those that another program has deleted in Kafka. */
    static Map<NamedPartition, Long> ends(Session kafka, List<NamedPartition> lanes) {
        Map<String, Integer> counts = new HashMap<>();
        lanes.forEach(lane -> counts.computeIfAbsent(lane.topic(), kafka::partitions));
        return kafka.offsets(
                lanes.stream()
                        .filter(lane -> lane.partition() < counts.get(lane.topic()))
                        .toList(),
                Broker.LATEST);
    }
}
