package io.windlass.features.queue.http;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.Optional;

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
            String receipt,

            @Since(6)
            @Property(
                    value = "Set on a last attempt after a timeout or a leave: run it without other messages.",
                    omitted = true)
            Optional<Boolean> alone) {}

    /** A partition of a topic. */
    record Owned(
            @Property(value = "The topic.", example = "orders")
            String topic,

            @Property(value = "The partition.", example = "2")
            int partition) {}
}
