package io.windlass.kernel.archive;

import io.windlass.base.wire.LittleEndian;
import java.io.IOException;

/** Reads the hashes of a sealed file, or the entries of a run, in ascending unsigned order. */
final class HashCursor {
    /** The size of an entry of a run: hash u64 | number of the sealed file u32. */
    static final int ENTRY_BYTES = Long.BYTES + Integer.BYTES;

    /** Uniform hashes need no more guesses. Crafted ones are then found by binary search. */
    private static final int INTERPOLATIONS = 5;

    private final BlockFile file;
    private final int firstBlock;
    private final long count;
    private final int entryBytes;
    private final int perBlock;
    private final byte[] block;
    private long blockStart;
    private long blockEnd;
    private long next;

    HashCursor(BlockFile file, int firstBlock, long count, int entryBytes) {
        this.file = file;
        this.firstBlock = firstBlock;
        this.count = count;
        this.entryBytes = entryBytes;
        this.perBlock = Block.CONTENT / entryBytes;
        this.block = new byte[count == 0 ? 0 : Block.BYTES];
    }

    long count() {
        return count;
    }

    long position() {
        return next;
    }

    boolean isAtEnd() {
        return next == count;
    }

    /** Returns the next hash without consuming it. */
    long peek() throws IOException {
        return hash(next);
    }

    /** The number of the sealed file in the next entry of a run. */
    int sealedFile() throws IOException {
        return LittleEndian.u32(block, load(next) + Long.BYTES);
    }

    void skip() {
        next++;
    }

    /** Consumes the next hash if it equals {@code hash}, and returns whether it did. */
    boolean skip(long hash) throws IOException {
        boolean isNext = isAt(hash);
        next += isNext ? 1 : 0;
        return isNext;
    }

    boolean isAt(long hash) throws IOException {
        return !isAtEnd() && peek() == hash;
    }

    /** Moves to the first hash that is not below {@code hash}, by interpolation search. */
    void seek(long hash) throws IOException {
        long low = 0;
        long high = count;
        long guess = expectedPosition(hash);
        for (int tries = 0; low < high; tries++) {
            long at = tries < INTERPOLATIONS ? Math.max(low, Math.min(high - 1, guess)) : (low + high) >>> 1;
            guess = at + expectedPosition(hash) - expectedPosition(hash(at));
            for (long i = Math.max(low, blockStart); i < Math.min(high, blockEnd); i++) {
                if (Long.compareUnsigned(hash(i), hash) < 0) {
                    low = i + 1;
                } else {
                    high = i;
                }
            }
        }
        next = low;
    }

    private long expectedPosition(long hash) {
        return Math.multiplyHigh(hash >>> 1, count * 2);
    }

    private long hash(long position) throws IOException {
        return LittleEndian.u64(block, load(position));
    }

    /** Loads the block of a position, and returns its offset there. */
    private int load(long position) throws IOException {
        if (position < blockStart || position >= blockEnd) {
            file.read(firstBlock + (int) (position / perBlock), block);
            blockStart = position - position % perBlock;
            blockEnd = blockStart + perBlock;
        }
        return (int) (position - blockStart) * entryBytes;
    }
}
