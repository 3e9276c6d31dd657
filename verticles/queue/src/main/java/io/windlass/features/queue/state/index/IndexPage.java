package io.windlass.features.queue.state.index;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.RecordTable;

/** A page of the index of a lane. */
public record IndexPage(Id id, BatchLocations places) {
    public static final RecordTable<Id, IndexPage> ROWS =
            Topic.table("pages", Id.class, IndexPage.class, row -> row.id().topic());

    /** Identifies a page: the pages of a lane are numbered without gaps. */
    public record Id(int topic, int partition, long number) {
        public static Id of(TopicPartition.Id lane, long number) {
            return new Id(lane.topic(), lane.partition(), number);
        }
    }
}
