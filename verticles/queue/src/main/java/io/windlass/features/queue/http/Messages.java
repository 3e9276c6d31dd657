package io.windlass.features.queue.http;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.List;

/** Messages of one partition, in their order. */
public record Messages(
        @Property("The messages.") List<ReadMessage> messages,

        @Property(value = "The offset of the next read.", example = "18")
        long nextOffset,

        @Property(value = "The end offset, which the next new message gets.", example = "18")
        long endOffset)
        implements RecordDocument {}
