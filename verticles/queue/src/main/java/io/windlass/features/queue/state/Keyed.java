package io.windlass.features.queue.state;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.batch.Bytes;
import io.windlass.kernel.spi.queue.KeyedValue;

/** A message with the hash of its key, which is odd. Keys with the same hash merely wait for each other. */
public record Keyed(long offset, long hash) {
    /** The hash of a message without a key, which waits for no other. */
    public static final long NO_KEY = 0;

    /** The hash of a message that was opened by its offset alone. */
    public static final long UNREAD = 2;

    public static Keyed of(long offset, KeyedValue message) {
        return new Keyed(
                offset,
                message.key()
                        .map(key -> Bytes.array(Bytes.of(key).buffer()))
                        .map(key -> Hashes.hash64(key, 0, key.length) | 1)
                        .orElse(NO_KEY));
    }
}
