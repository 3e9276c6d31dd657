package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordTable;

/** Marks a lane that a group has polled by HTTP in format 5. It has no {@link Spans}. */
record PolledLane(Progress.Id id) {
    static final RecordTable<Progress.Id, PolledLane> ROWS =
            RecordTable.of("polled-lanes", Progress.Id.class, PolledLane.class);
}
