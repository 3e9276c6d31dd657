package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import java.util.Optional;

/**
 * Marks a lane that a group has polled by HTTP in format 5. It has no {@link Spans}.
 *
 * @param resetTo the offset of a reset whose closed messages still have rows. The lane delivers nothing meanwhile
 * @param expired see {@link OpenMessages#expired}
 */
record PolledLane(
        Progress.Id id, Optional<Long> resetTo, @Since(6) long expired) {
    static final RecordTable<Progress.Id, PolledLane> ROWS =
            RecordTable.of("polled-lanes", Progress.Id.class, PolledLane.class);
}
