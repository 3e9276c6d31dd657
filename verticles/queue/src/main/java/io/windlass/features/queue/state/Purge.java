package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.RecordTable;

/**
 * The last purge of a lane. Delayed messages that were sent before its event are never delivered.
 */
public record Purge(TopicPartition.Id lane, long sequence) {
    static final RecordTable<TopicPartition.Id, Purge> ROWS = Topic.table(
            "purges", TopicPartition.Id.class, Purge.class, row -> row.lane().topic());
}
