package io.windlass.kernel.table;

import io.windlass.base.wire.Hashes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Divides the memory of a table among a bounded sample of its rows, one from each of as many equal ranges. */
public final class TableSample {
    /** A holder with a fifth of the rows is estimated within about 6% of its size. */
    public static final int ROWS = 1_024;

    private TableSample() {}

    /** Passes each sampled record with the bytes that it stands for, and returns their number. */
    static <R> int take(Table<R> table, Chunks chunks, ByteStore texts, ObjLongConsumer<Object> reader) {
        RowType<R> type = table.type();
        long places = chunks.count();
        int ranges = (int) Math.min(places, ROWS);
        List<SampledRow> sample = new ArrayList<>();
        for (int range = 0; range < ranges; range++) {
            long from = places * range / ranges;
            int row = (int) (from + Math.floorMod(Hashes.mix(range), places * (range + 1) / ranges - from));
            if (!NumberedIndex.isEnded(type, chunks.chunk(row)[chunks.offset(row)])) {
                sample.add(type.sampled(type.read(chunks.chunk(row), chunks.offset(row)), texts));
            }
        }
        long rows = table.committed().count();
        long bytes = table.memoryBytes() - chunks.memoryBytes() + rows * type.words() * Long.BYTES;
        sample.forEach(row -> reader.accept(row.record(), (bytes + row.textBytes() * rows) / sample.size()));
        return ranges;
    }
}
