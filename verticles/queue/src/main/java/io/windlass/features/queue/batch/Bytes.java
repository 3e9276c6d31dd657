package io.windlass.features.queue.batch;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.nio.ByteBuffer;

/** Opaque bytes supplied by clients. */
public record Bytes(ByteBuffer buffer) {
    public static final Bytes NONE = new Bytes(ByteBuffer.allocate(0));

    /** Copies the remaining bytes of {@code from}. */
    public static Bytes of(ByteBuffer from) {
        ByteBuffer copy = ByteBuffer.allocate(from.remaining());
        copy.put(0, from, from.position(), from.remaining());
        return new Bytes(copy);
    }

    public int size() {
        return buffer.capacity();
    }

    /**
     * Returns the whole content of a buffer, without copying if possible. Do not modify the result.
     */
    public static byte[] array(ByteBuffer whole) {
        if (whole.arrayOffset() == 0 && whole.array().length == whole.capacity()) {
            return whole.array();
        }
        byte[] copy = new byte[whole.capacity()];
        whole.get(0, copy);
        return copy;
    }

    void write(Sink sink) {
        sink.u32(size()).raw(array(buffer));
    }

    /**
     * Returns {@link #NONE} for an empty source, because row followers get no variable-length data.
     */
    static Bytes read(Source source) {
        if (source.remaining() == 0) {
            return NONE;
        }
        return new Bytes(ByteBuffer.wrap(source.raw(source.u32())));
    }
}
