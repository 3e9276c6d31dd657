package io.windlass.features.queue.state.index;

import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.RecordTable;

/** A page of the index of a lane. */
public record IndexPage(Id id, BatchLocations places) implements TopicRow {
    public static final RecordTable<Id, IndexPage> ROWS = RecordTable.of("pages", Id.class, IndexPage.class);

    /** Identifies a page: the pages of a lane are numbered without gaps. */
    public record Id(int topic, int partition, long number) {
        public static Id of(TopicPartition.Id lane, long number) {
            return new Id(lane.topic(), lane.partition(), number);
        }
    }

    @Override
    public int topicNumber() {
        return id.topic();
    }
}
