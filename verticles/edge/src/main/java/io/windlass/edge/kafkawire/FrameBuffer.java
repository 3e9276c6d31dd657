package io.windlass.edge.kafkawire;

import io.netty.buffer.ByteBuf;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * Cuts the bytes of a connection into requests: a length of 4 bytes, big-endian, and as many bytes.
 * Used on the socket's event loop.
 */
final class FrameBuffer {
    /** The largest batch, with room for the rest of its request. */
    static final int BYTES_MAX = Unpacker.BYTES_MAX + (1 << 20);

    /** The initial buffer size, so that announcing a large request does not allocate it. */
    private static final int FIRST_BYTES = 64 << 10;

    private static final byte[] NOTHING = {};

    private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
    private byte[] body = NOTHING;
    private int size;
    private int count;

    /** Takes bytes up to the end of the next request, which is returned if it is complete. */
    Optional<ByteBuffer> take(ByteBuf bytes) {
        while (length.hasRemaining() && bytes.isReadable()) {
            length.put(bytes.readByte());
            if (!length.hasRemaining()) {
                size = checked(length.getInt(0));
            }
        }
        if (length.hasRemaining()) {
            return Optional.empty();
        }
        int more = Math.min(size - count, bytes.readableBytes());
        if (count + more > body.length) {
            int wanted = Math.max(count + more, Math.max(FIRST_BYTES, 2 * body.length));
            body = Arrays.copyOf(body, Math.min(size, wanted));
        }
        bytes.readBytes(body, count, more);
        count += more;
        if (count < size) {
            return Optional.empty();
        }
        ByteBuffer request = ByteBuffer.wrap(body);
        body = NOTHING;
        count = 0;
        length.clear();
        return Optional.of(request);
    }

    private static int checked(int size) {
        if (size < 0 || size > BYTES_MAX) {
            throw Errors.INVALID_REQUEST.exception(
                    "a request of " + size + " bytes, at most " + BYTES_MAX + " are possible");
        }
        return size;
    }

    /** The memory that an incomplete request occupies. */
    int heldBytes() {
        return body.length;
    }

    /** The bytes of an incomplete request that have arrived. */
    int count() {
        return count;
    }
}
