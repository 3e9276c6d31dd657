package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.table.Cut;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A message scheduled for later delivery. Its bytes are already in the log; the row lives until the
 * message is trimmed or its page of the index is stored.
 *
 * @param bytes the size of its batch
 * @param sentId the {@code message_id} it came with, if any
 */
public record Delayed(Id id, TopicPartition.Id lane, int bytes, long deliverAtNanos, Optional<SentId.Id> sentId)
        implements TopicRow {
    static final RecordTable<Id, Delayed> ROWS = RecordTable.of("delayed-messages", Id.class, Delayed.class);

    private static final long DELIVERED = Long.MAX_VALUE;

    /** Passes on the rows of a cut without {@code sentId}. Reads wait meanwhile, so it takes the words directly. */
    static void forEach(Cut cut, Consumer<Delayed> reader) {
        cut.forEach(
                ROWS,
                words -> reader.accept(new Delayed(
                        new Id(words[0], high(words[1])),
                        new TopicPartition.Id(high(words[2]), (int) words[2]),
                        high(words[3]),
                        words[4],
                        Optional.empty())));
    }

    private static int high(long word) {
        return (int) (word >>> Integer.SIZE);
    }

    boolean isWaiting() {
        return deliverAtNanos != DELIVERED;
    }

    /** Returns a copy marked as delivered. */
    public Delayed delivered() {
        return new Delayed(id, lane, bytes, DELIVERED, Optional.empty());
    }

    /** Identifies the message by its event's sequence and its batch index in that event. */
    public record Id(long sequence, int part) {
        static Id of(BatchLocation place) {
            return new Id(place.sequence(), place.part());
        }
    }

    @Override
    public int topicNumber() {
        return lane.topic();
    }
}
