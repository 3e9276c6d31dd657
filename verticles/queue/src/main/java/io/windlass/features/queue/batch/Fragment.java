package io.windlass.features.queue.batch;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A slice of the records of a batch that is too large for a frame of the log. A stub takes the place of the batch:
 *
 * <pre>
 *   header of the batch | id of its fragments i64 | sequence of the last fragment i64
 * </pre>
 */
public record Fragment(ByteBuffer bytes) {
    private static final int BYTES_MAX = 512 << 10;

    /** Cuts the records of a batch, without copying them. */
    public static List<Fragment> of(Batch whole) {
        return IntStream.iterate(Batch.HEAD, at -> at < whole.size(), at -> at + BYTES_MAX)
                .mapToObj(at -> new Fragment(whole.bytes().slice(at, Math.min(BYTES_MAX, whole.size() - at))))
                .toList();
    }

    public static Batch stub(Batch whole, long id, long last) {
        return new Batch(ByteBuffer.allocate(Batch.HEAD + 2 * Long.BYTES)
                .put(whole.bytes().slice(0, Batch.HEAD))
                .putLong(id)
                .putLong(last)
                .flip());
    }

    public static long id(Batch stub) {
        return stub.bytes().getLong(Batch.HEAD);
    }

    public static long last(Batch stub) {
        return stub.bytes().getLong(Batch.HEAD + Long.BYTES);
    }

    void write(Sink sink) {
        sink.u32(bytes.capacity()).raw(bytes);
    }

    static Fragment read(Source source) {
        return new Fragment(source.buffer(source.u32()));
    }
}
