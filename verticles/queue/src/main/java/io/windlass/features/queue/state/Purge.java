package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.RecordTable;

/**
 * The last purge of a lane. Delayed messages that were sent before its event are never delivered.
 */
public record Purge(TopicPartition.Id lane, long sequence) implements TopicRow {
    static final RecordTable<TopicPartition.Id, Purge> ROWS =
            RecordTable.of("purges", TopicPartition.Id.class, Purge.class);

    @Override
    public int topicNumber() {
        return lane.topic();
    }
}
