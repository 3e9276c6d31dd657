package io.windlass.features.queue.http;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.spi.queue.KeyedValue;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The messages that a client wants to read. */
public record ReadRequest(
        Topic.Id topic,

        @Property(value = "The partition.", example = "2", max = Topic.PARTITIONS_MAX - 1)
        int partition,

        @Property(value = "The start offset, earliest or latest.", example = "17", type = OffsetType.class)
        Optional<String> offset,

        @Property(
                name = "time",
                value = "Starts at the first message at or after this time," + " instead of at an offset.",
                example = "2026-11-22T09:00:00.000000000Z")
        Optional<Long> sinceAtNanos,

        @Property(value = "Only messages with this key.", example = "anna")
        Optional<String> key,

        @Property(
                value = "The maximum number of messages; fewer are returned if they are" + " large.",
                example = "100",
                min = 1,
                max = 1_000,
                defaultValue = "100")
        int limit,

        @Property(value = "The long-poll timeout in milliseconds.", example = "1000", max = 30_000, defaultValue = "0")
        int waitMs) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** Whether a message passes the key filter. */
    public boolean wants(KeyedValue content) {
        return key.isEmpty() || content.key().equals(key.map(StandardCharsets.UTF_8::encode));
    }

    public long waitNanos() {
        return waitMs * NANOS_PER_MILLI;
    }

    /** The requested time in whole milliseconds, as timestamps have it. */
    long sinceMillis() {
        return sinceAtNanos.orElseThrow() / NANOS_PER_MILLI;
    }
}
