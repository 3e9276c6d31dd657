package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordTable;

/** A page of the index of a lane. */
record IndexPage(Id id, BatchLocations places) {
    static final RecordTable<Id, IndexPage> ROWS =
            Topic.table("pages", Id.class, IndexPage.class, row -> row.id().topic());

    /** Identifies a page: the pages of a lane are numbered without gaps. */
    record Id(int topic, int partition, long number) {
        static Id of(TopicPartition.Id lane, long number) {
            return new Id(lane.topic(), lane.partition(), number);
        }
    }
}
