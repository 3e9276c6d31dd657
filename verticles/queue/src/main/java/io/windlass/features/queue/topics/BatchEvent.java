package io.windlass.features.queue.topics;

import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.RetainedMessages;
import io.windlass.features.queue.state.topic.BatchLocation;
import java.util.List;

/** An event, other than a send, that holds the only copy of some batches. */
public interface BatchEvent extends QueueEvent {
    /** The batch that the index has at {@code place}. */
    LoggedBatch batch(BatchLocation place);

    /** The locations of its batches, if the index has the event at {@code sequence} as a node. */
    default List<BatchLocation> places(long sequence) {
        return List.of();
    }

    /** The time at which compaction has cleaned the batch at {@code place}, or 0. */
    default long cleanedAtNanos(BatchLocation place) {
        return 0;
    }

    /** Whether a lane may need the event at {@code sequence}. */
    boolean isRetained(RetainedMessages messages, long sequence);
}
