package io.windlass.kernel.record.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A bundle or a node of an index as bytes, compared by content. */
final class Blob {
    private final byte[] bytes;

    Blob(byte[] bytes) {
        this.bytes = bytes;
    }

    int length() {
        return bytes.length;
    }

    Source source() {
        return new Source(bytes);
    }

    void appendTo(Sink sink) {
        sink.raw(bytes);
    }

    /** Writes count u32, then each as length u16 | bytes. */
    static void writeAll(List<Blob> blobs, Sink sink) {
        sink.u32(blobs.size());
        blobs.forEach(blob -> sink.blob(blob.bytes));
    }

    static List<Blob> readAll(Source source) {
        return Stream.generate(() -> new Blob(source.blob()))
                .limit(source.u32())
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Blob blob && Arrays.equals(bytes, blob.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes.length + " bytes";
    }
}
