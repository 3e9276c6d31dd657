package io.windlass.kernel.record.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.Records;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows that leave memory together: name | generation u32 | (member u8 | row)s. A row that uses a component with
 * {@code Since} has the highest bit of its member set, and its format u8 behind that.
 *
 * @param generation the number of times that it was archived before
 * @param parts the main row first
 */
record Bundle(BundleName name, int generation, List<Part<?, ?>> parts) {
    private static final int GROWN = 0x80;

    /**
     * A row with its table.
     *
     * @param member the number of the table within its {@link BundleKind}
     */
    record Part<K, R>(int member, Records<K, R> records, R row) {
        private static <K, R> Part<K, R> read(int member, Records<K, R> records, Source source, int format) {
            return new Part<>(member, records, records.table().decode(source, format));
        }

        private void write(Sink sink) {
            int format = records.table().formatOf(row);
            if (format == 1) {
                sink.u8(member);
            } else {
                sink.u8(member | GROWN).u8(format);
            }
            records.table().encode(row, format, sink);
        }

        void put() {
            records.put(row);
        }

        void remove() {
            records.remove(records.table().keyOf(row));
        }

        void lend() {
            records.lend(row);
        }
    }

    static Bundle of(Blob blob, List<BundleKind<?, ?>> kinds) {
        Source source = blob.source();
        BundleName name = BundleName.read(source);
        int generation = source.u32();
        List<Part<?, ?>> parts = new ArrayList<>();
        while (source.remaining() > 0) {
            int head = source.u8();
            int member = head & ~GROWN;
            int format = head == member ? 1 : source.u8();
            parts.add(Part.read(member, kinds.get(name.kind()).records(member), source, format));
        }
        return new Bundle(name, generation, parts);
    }

    Blob blob() {
        Sink sink = new Sink(512);
        name.write(sink);
        sink.u32(generation);
        parts.forEach(part -> part.write(sink));
        return new Blob(sink.toBytes());
    }

    /** Its rows of one table. */
    @SuppressWarnings("unchecked")
    <R> List<R> rows(Records<?, R> records) {
        return parts.stream()
                .filter(part -> part.records.equals(records))
                .map(part -> (R) part.row)
                .toList();
    }
}
