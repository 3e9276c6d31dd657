package io.windlass.kernel.spi.queue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The content of a message, without partition or offset.
 *
 * @param timeMillis the producer's timestamp in epoch milliseconds
 * @param key the partitioning key; messages with equal keys stay in order
 * @param value the payload; empty for a tombstone
 */
public record KeyedValue(long timeMillis, Optional<ByteBuffer> key, Optional<ByteBuffer> value, List<Header> headers) {
    /** The approximate size in bytes. */
    public int bytes() {
        int bytes = length(key) + length(value);
        for (Header header : headers) {
            bytes += header.name.length() + length(header.value);
        }
        return bytes;
    }

    private static int length(Optional<ByteBuffer> one) {
        return one.map(ByteBuffer::remaining).orElse(0);
    }

    /** A header. */
    public record Header(String name, Optional<ByteBuffer> value) {}
}
