package io.windlass.features.queue.http;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.List;

/** The response to a poll: the messages and the member's assignment. */
public record Polled(
        @Property("The messages.") List<Given> messages,
        @Property("The partitions assigned to the member.") List<Owned> assignment)
        implements RecordDocument {

    /** A message with its receipt. */
    public record Given(
            @Property(value = "Its topic.", example = "orders")
            String topic,

            ReadMessage message,

            @Property(value = "The delivery count.", example = "1")
            int delivery,

            @Property(value = "Acknowledges it.", example = "orders-0-0-1", min = 1, max = ReceiptsType.CHARS_MAX)
            String receipt) {}

    /** A partition of a topic. */
    record Owned(
            @Property(value = "The topic.", example = "orders")
            String topic,

            @Property(value = "The partition.", example = "2")
            int partition) {}
}
