package io.windlass.features.queue.state;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.RecordTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The latest batches of an idempotent producer in one partition, kept to detect retries.
 *
 * @param epoch the producer's epoch; older epochs are fenced
 * @param batches the latest batches, oldest first
 * @param usedAtNanos the time of the last batch
 */
public record Producer(Id id, int epoch, List<Counted> batches, long usedAtNanos) implements TopicRow {
    static final RecordTable<Id, Producer> ROWS = RecordTable.of("queue-producers", Id.class, Producer.class);

    /** The maximum number of requests that a producer has in flight. */
    private static final int BATCHES_MAX = 5;

    /** Identifies a producer in one partition. */
    public record Id(int topic, int partition, long producer) {
        public TopicPartition.Id lane() {
            return new TopicPartition.Id(topic, partition);
        }
    }

    /** A batch's first and last sequence number and its base offset. */
    record Counted(int first, int last, long offset) {}

    /** Returns the state after {@code batch}. A new epoch discards the earlier batches. */
    static Producer after(Optional<Producer> before, Id id, Batch batch, long offset, long now) {
        List<Counted> all = new ArrayList<>();
        before.filter(one -> one.epoch == batch.producerEpoch()).ifPresent(one -> all.addAll(one.batches));
        all.add(new Counted(batch.firstNumber(), batch.lastNumber(), offset));
        int first = Math.max(0, all.size() - BATCHES_MAX);
        List<Counted> newest = List.copyOf(all.subList(first, all.size()));
        return new Producer(id, batch.producerEpoch(), newest, now);
    }

    /** Returns the original offset if {@code batch} is a duplicate. */
    public Optional<Long> find(Batch batch) {
        return batches.stream()
                .filter(one -> epoch == batch.producerEpoch())
                .filter(one -> one.first == batch.firstNumber() && one.last == batch.lastNumber())
                .map(Counted::offset)
                .findFirst();
    }

    /** Refuses a new batch with a stale epoch or an unexpected sequence number. */
    public Optional<QueueRejection> refusal(Batch batch) {
        if (batch.producerEpoch() < epoch) {
            return Optional.of(QueueRejection.PRODUCER_FENCED);
        }
        int last = lastNumber();
        int expected = batch.producerEpoch() > epoch || last == Integer.MAX_VALUE ? 0 : last + 1;
        return batch.firstNumber() == expected ? Optional.empty() : Optional.of(QueueRejection.MESSAGES_MISSING);
    }

    /** The sequence number of its last message. */
    public int lastNumber() {
        return batches.get(batches.size() - 1).last;
    }

    @Override
    public int topicNumber() {
        return id.topic();
    }
}
