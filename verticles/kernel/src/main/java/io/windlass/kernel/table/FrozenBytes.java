package io.windlass.kernel.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The byte store as of a cut, in chunks shared with the live store. */
final class FrozenBytes {
    private static final FrozenChunks.Layout<byte[]> LAYOUT =
            new FrozenChunks.Layout<>(byte[]::new, Byte.BYTES, CommittedBytes.CHUNK);

    private final FrozenChunks<byte[]> chunks;
    private final SparseChunk[] sparse;
    private final long end;

    /** {@code sparse} has each chunk that is null in {@code chunks}. */
    FrozenBytes(byte[][] chunks, SparseChunk[] sparse, long end) {
        this.chunks = new FrozenChunks<>(LAYOUT, chunks, end);
        this.sparse = sparse;
        this.end = end;
    }

    FrozenChunks<byte[]> chunks() {
        return chunks;
    }

    byte[] get(long reference) {
        long at = reference - 1;
        int length = CommittedBytes.u16(read(at, CommittedBytes.LENGTH_BYTES), 0);
        return read(at + CommittedBytes.LENGTH_BYTES, length);
    }

    private byte[] read(long at, int count) {
        int chunk = (int) (at / CommittedBytes.CHUNK);
        int offset = (int) (at % CommittedBytes.CHUNK);
        if (sparse[chunk] != null) {
            return sparse[chunk].read(offset, count);
        }
        byte[] bytes = new byte[count];
        chunks.read(chunk, offset, bytes, 0, count);
        return bytes;
    }

    /** Adds the parts the byte store is saved in. */
    void addTo(List<CutPart> parts, boolean releases) {
        int whole = CutPart.PIECE_BYTES * CutPart.PIECES;
        for (long from = 0; from < end; from += whole) {
            int count = (int) Math.min(whole, end - from);
            parts.add(new CutPart(CutPart.BYTE_STORE, 0, count, pieces(from, count, releases)));
        }
    }

    private List<Supplier<byte[]>> pieces(long from, int count, boolean releases) {
        List<Supplier<byte[]>> pieces = new ArrayList<>();
        for (int at = 0; at < count; at += CutPart.PIECE_BYTES) {
            long first = from + at;
            int some = Math.min(CutPart.PIECE_BYTES, count - at);
            pieces.add(() -> content(first, some, releases));
        }
        return pieces;
    }

    private byte[] content(long from, int count, boolean releases) {
        byte[] content = new byte[count];
        for (int at = 0; at < count; at += CommittedBytes.CHUNK) {
            int chunk = (int) ((from + at) / CommittedBytes.CHUNK);
            if (sparse[chunk] != null) {
                System.arraycopy(sparse[chunk].read(0, CommittedBytes.CHUNK), 0, content, at, CommittedBytes.CHUNK);
            } else {
                chunks.read(chunk, 0, content, at, Math.min(CommittedBytes.CHUNK, count - at));
            }
            if (releases) {
                sparse[chunk] = null;
                chunks.releaseBefore(chunk + 1);
            }
        }
        return content;
    }
}
