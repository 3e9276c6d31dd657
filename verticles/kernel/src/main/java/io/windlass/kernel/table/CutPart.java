package io.windlass.kernel.table;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The content of one file of a snapshot, small enough for one array when it is loaded: some rows of
 * one table, or some byte strings. It is written in pieces, each quick to write and below the
 * garbage collector's threshold for large objects.
 */
public final class CutPart {
    /** The name that stands for the byte store. */
    public static final String BYTE_STORE = "";

    /** The approximate size of a piece, in bytes. */
    static final int PIECE_BYTES = 1 << 18;

    /** The maximum number of pieces in a part. */
    static final int PIECES = 16;

    private final String table;
    private final int words;
    private final int count;
    private final List<Supplier<byte[]>> pieces;

    CutPart(String table, int words, int count, List<Supplier<byte[]>> pieces) {
        this.table = table;
        this.words = words;
        this.count = count;
        this.pieces = pieces;
    }

    /** The table's name, or {@link #BYTE_STORE}. */
    public String table() {
        return table;
    }

    /** The number of words of a row; 0 for the byte store. */
    public int words() {
        return words;
    }

    /** The number of rows, or of bytes of the byte store. */
    public int count() {
        return count;
    }

    /** The size of the part, in bytes. */
    public long bytes() {
        return words == 0 ? count : (long) count * words * Long.BYTES;
    }

    /** The content in lazily built pieces: rows as little-endian words, or raw bytes. */
    public List<Supplier<byte[]>> pieces() {
        return pieces;
    }

    /** Decodes the content of a part whose rows have so many words. */
    public static <R> List<R> rows(RowType<R> type, int words, byte[] content) {
        LongBuffer source =
                ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
        long[] row = new long[type.words()];
        List<R> rows = new ArrayList<>();
        while (source.hasRemaining()) {
            source.get(row, 0, words);
            if (!NumberedIndex.isEnded(type, row[0])) {
                rows.add(type.read(row, 0));
            }
        }
        return rows;
    }
}
