package io.windlass.kernel.table;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/**
 * The rows of one table as of a cut, in chunks shared with the live table.
 *
 * <p>The first row may start in the middle of its chunk.
 */
final class FrozenTable {
    private final String name;
    private final int words;
    private int skipped;
    private int count;
    private final FrozenChunks<long[]> chunks;
    private Optional<DerivedState> derived = Optional.empty();

    FrozenTable(String name, int words, int skipped, int count, long[][] chunks) {
        this.name = name;
        this.words = words;
        this.skipped = skipped;
        this.count = count;
        FrozenChunks.Layout<long[]> layout = new FrozenChunks.Layout<>(long[]::new, Long.BYTES, Chunks.ROWS * words);
        this.chunks = new FrozenChunks<>(layout, chunks, ((long) skipped + count) * words);
    }

    /** Leaves out the oldest {@code rows}; false if there are fewer. */
    boolean skip(int rows) {
        if (rows > count) {
            return false;
        }
        skipped += rows;
        count -= rows;
        return true;
    }

    /** Releases the table after the last read. */
    void release() {
        chunks.release();
    }

    FrozenChunks<long[]> chunks() {
        return chunks;
    }

    /** The chunk of a row, from 0, in an append-only table. */
    long[] chunk(int row) {
        return chunks.immutable()[(skipped + row) >>> Chunks.SHIFT];
    }

    /** The offset of a row in its chunk. */
    int offset(int row) {
        return ((skipped + row) & Chunks.MASK) * words;
    }

    <R> void forEach(RowType<R> type, Consumer<R> reader) {
        read(0, count, (rows, length) -> {
            for (int at = 0; at < length; at += words) {
                if (!NumberedIndex.isEnded(type, rows[at])) {
                    reader.accept(type.read(rows, at));
                }
            }
        });
    }

    /** Passes on a range of rows chunk by chunk: a buffer that is used again, and the number of its words in use. */
    private void read(int from, int rows, ObjIntConsumer<long[]> reader) {
        long[] buffer = new long[Math.min(rows, Chunks.ROWS) * words];
        for (int row = from; row < from + rows; ) {
            int adjacent = Math.min(from + rows - row, Chunks.ROWS - ((skipped + row) & Chunks.MASK));
            chunks.read((skipped + row) >>> Chunks.SHIFT, offset(row), buffer, 0, adjacent * words);
            reader.accept(buffer, adjacent * words);
            row += adjacent;
        }
    }

    /** Adds the index and digest of these rows. */
    FrozenTable with(DerivedState known) {
        derived = Optional.of(known);
        return this;
    }

    /** Fills an empty table. Without the derived state, that table gets a copy of the rows and indexes them. */
    void passTo(Table<?> child) {
        if (derived.isPresent()) {
            child.adopt(target -> target.adopt(chunks.immutable(), count), derived.get());
        } else {
            child.reserve(count);
            child.load(target -> read(0, count, (rows, length) -> target.load(LongBuffer.wrap(rows, 0, length))));
        }
    }

    /**
     * Adds the parts this table is saved in. They leave out added words that no row uses, so older builds load them.
     */
    void addTo(List<CutPart> parts, int firstWords, boolean releases) {
        int used = firstWords < words ? usedWords(firstWords) : words;
        int whole = CutPart.PIECE_BYTES / (used * Long.BYTES) & ~Chunks.MASK;
        int piece = Math.max(Chunks.ROWS, whole);
        for (int from = 0; from < count; from += piece * CutPart.PIECES) {
            int rows = Math.min(piece * CutPart.PIECES, count - from);
            parts.add(new CutPart(name, used, rows, pieces(from, rows, piece, used, releases)));
        }
    }

    private int usedWords(int min) {
        int[] used = {min};
        read(0, count, (rows, length) -> {
            for (int at = 0; at < length; at += words) {
                used[0] = Chunks.usedWords(rows, at, used[0], words);
            }
        });
        return used[0];
    }

    private List<Supplier<byte[]>> pieces(int from, int rows, int piece, int used, boolean releases) {
        List<Supplier<byte[]>> pieces = new ArrayList<>();
        for (int at = 0; at < rows; at += piece) {
            int first = from + at;
            int some = Math.min(piece, rows - at);
            pieces.add(() -> content(first, some, used, releases));
        }
        return pieces;
    }

    private byte[] content(int from, int rows, int used, boolean releases) {
        ByteBuffer content = ByteBuffer.allocate(rows * used * Long.BYTES);
        LongBuffer target = content.order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
        read(from, rows, (buffer, length) -> {
            if (used == words) {
                target.put(buffer, 0, length);
                return;
            }
            for (int at = 0; at < length; at += words) {
                target.put(buffer, at, used);
            }
        });
        if (releases) {
            chunks.releaseBefore((skipped + from + rows) >>> Chunks.SHIFT);
        }
        return content.array();
    }
}
