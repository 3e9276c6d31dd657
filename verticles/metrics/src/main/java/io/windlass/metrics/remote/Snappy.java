package io.windlass.metrics.remote;

import io.airlift.compress.MalformedInputException;
import io.airlift.compress.snappy.SnappyCompressor;
import io.airlift.compress.snappy.SnappyDecompressor;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.WireException;
import java.util.Arrays;

/** Compresses messages of samples as remote_write does: one block of snappy. */
public final class Snappy {
    private static final int MESSAGE_BYTES_MAX = 32 << 20;

    private Snappy() {}

    public static byte[] compress(byte[] message) {
        SnappyCompressor snappy = new SnappyCompressor();
        byte[] body = new byte[snappy.maxCompressedLength(message.length)];
        int length = snappy.compress(message, 0, message.length, body, 0, body.length);
        return Arrays.copyOf(body, length);
    }

    /**
     * Decompresses a body. Checks its declared length before allocating memory.
     *
     * @param arrival counts the result
     * @throws WireException if it is not compressed, or too long
     */
    public static byte[] decompress(byte[] body, Arrival arrival) {
        try {
            int length = SnappyDecompressor.getUncompressedLength(body, 0);
            if (length < 0 || length > MESSAGE_BYTES_MAX) {
                throw new WireException(
                        "the message has more than " + MESSAGE_BYTES_MAX + " bytes: send fewer samples");
            }
            arrival.take(length);
            byte[] message = new byte[length];
            int count = new SnappyDecompressor().decompress(body, 0, body.length, message, 0, length);
            if (count != length) {
                throw new WireException("the body ends too early");
            }
            return message;
        } catch (MalformedInputException | IndexOutOfBoundsException malformed) {
            throw new WireException("the body is not compressed with snappy: send remote_write 1.0");
        }
    }
}
