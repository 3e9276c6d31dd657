package io.windlass.kernel.record.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names a bundle: kind u8 | first u64 | second u64.
 *
 * @param kind the number of its {@link BundleKind}
 * @param first the first word of the key of its main row
 * @param second the second word
 */
public record BundleName(int kind, long first, long second) {
    public static BundleName of(int kind, Key key) {
        return new BundleName(kind, key.first(), key.second());
    }

    Key key() {
        return new Key(first, second, 0, 0);
    }

    void write(Sink sink) {
        sink.u8(kind).u64(first).u64(second);
    }

    static BundleName read(Source source) {
        return new BundleName(source.u8(), source.u64(), source.u64());
    }

    static void writeAll(List<BundleName> names, Sink sink) {
        sink.u32(names.size());
        names.forEach(name -> name.write(sink));
    }

    static List<BundleName> readAll(Source source) {
        return Stream.generate(() -> read(source)).limit(source.u32()).toList();
    }
}
