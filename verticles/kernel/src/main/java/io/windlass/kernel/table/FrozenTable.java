package io.windlass.kernel.table;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The rows of one table as of a cut, in chunks shared with the live table.
 *
 * <p>The first row may start in the middle of its chunk.
 */
final class FrozenTable {
    private final String name;
    private final int words;
    private final int skipped;
    private final int count;
    private final long[][] chunks;
    private final FrozenUse use = new FrozenUse();
    private Optional<DerivedState> derived = Optional.empty();

    FrozenTable(String name, int words, int skipped, int count, long[][] chunks) {
        this.name = name;
        this.words = words;
        this.skipped = skipped;
        this.count = count;
        this.chunks = chunks;
    }

    /** Releases the table after the last read. Call it on the partition's loop. */
    void release() {
        use.end();
    }

    /** The release flag, which does not keep this table reachable. */
    FrozenUse use() {
        return use;
    }

    /** The chunk of a row, from 0. */
    long[] chunk(int row) {
        return chunks[(skipped + row) >>> Chunks.SHIFT];
    }

    /** The offset of a row in its chunk. */
    int offset(int row) {
        return ((skipped + row) & Chunks.MASK) * words;
    }

    <R> void forEach(RowType<R> type, Consumer<R> reader) {
        for (int row = 0; row < count; row++) {
            if (!NumberedIndex.isEnded(type, chunk(row)[offset(row)])) {
                reader.accept(type.read(chunk(row), offset(row)));
            }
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
            child.adopt(target -> target.adopt(chunks, count), derived.get());
        } else {
            child.reserve(count);
            child.load(this::copyTo);
        }
    }

    private void copyTo(Chunks target) {
        for (int row = 0; row < count; ) {
            int adjacent = Math.min(count - row, Chunks.ROWS - ((skipped + row) & Chunks.MASK));
            target.load(LongBuffer.wrap(chunk(row), offset(row), adjacent * words));
            row += adjacent;
        }
    }

    /**
     * Adds the parts this table is saved in. They leave out added words that no row uses, so older builds load them.
     */
    void addTo(List<CutPart> parts, int firstWords) {
        int used = firstWords;
        for (int row = 0; row < count && used < words; row++) {
            used = Chunks.usedWords(chunk(row), offset(row), used, words);
        }
        int whole = CutPart.PIECE_BYTES / (used * Long.BYTES) & ~Chunks.MASK;
        int piece = Math.max(Chunks.ROWS, whole);
        for (int from = 0; from < count; from += piece * CutPart.PIECES) {
            int rows = Math.min(piece * CutPart.PIECES, count - from);
            parts.add(new CutPart(name, used, rows, pieces(from, rows, piece, used)));
        }
    }

    private List<Supplier<byte[]>> pieces(int from, int rows, int piece, int used) {
        List<Supplier<byte[]>> pieces = new ArrayList<>();
        for (int at = 0; at < rows; at += piece) {
            int first = from + at;
            int some = Math.min(piece, rows - at);
            pieces.add(() -> content(first, some, used));
        }
        return pieces;
    }

    private byte[] content(int from, int rows, int used) {
        ByteBuffer content = ByteBuffer.allocate(rows * used * Long.BYTES);
        LongBuffer target = content.order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
        int row = from;
        while (target.hasRemaining()) {
            int adjacent = used < words ? 1 : Chunks.ROWS - ((skipped + row) & Chunks.MASK);
            int part = Math.min(adjacent * used, target.remaining());
            target.put(chunk(row), offset(row), part);
            row += adjacent;
        }
        return content.array();
    }
}
