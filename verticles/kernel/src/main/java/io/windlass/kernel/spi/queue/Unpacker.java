package io.windlass.kernel.spi.queue;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Decompresses client data in formats that the JDK does not support. */
@FunctionalInterface
public interface Unpacker {
    /** Supports no codec. */
    Unpacker NONE = (codec, packed) -> Optional.empty();

    /**
     * The decompressed bytes; empty if the input is invalid or the output too large.
     *
     * @param codec its number in Kafka's record batches
     */
    Optional<ByteBuffer> unpack(int codec, ByteBuffer packed);
}
