package io.windlass.kernel.log;

import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskReader;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Clears what an interrupted or withdrawn write left in a segment. */
final class Zeros {
    private static final int BLOCK = 1 << 16;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(BLOCK);

    private Zeros() {}

    /**
     * Overwrites a range with zeros, skipping blocks that are zero already; returns whether it
     * wrote.
     */
    static boolean write(DiskFile file, long from, long until) throws IOException {
        ByteBuffer block = ByteBuffer.allocateDirect(BLOCK);
        boolean wrote = false;
        for (long at = from; at < until; at += BLOCK) {
            block.clear().limit((int) Math.min(BLOCK, until - at));
            file.read(at, block);
            if (!isZero(block.flip())) {
                file.write(at, zeros(block));
                wrote = true;
            }
        }
        return wrote;
    }

    /** Whether a range of a file has only zeros. */
    static boolean isZero(DiskReader file, long from, long until) throws IOException {
        ByteBuffer block = ByteBuffer.allocateDirect(BLOCK);
        for (long at = from; at < until; at += BLOCK) {
            file.read(at, block.clear().limit((int) Math.min(BLOCK, until - at)));
            if (!isZero(block.flip())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Zeroes {@code [from, end)} backwards in synced steps, so that after a crash any leftover data
     * lies within one step of the intact prefix.
     */
    static void writeBackwards(DiskFile file, long from, long end, int stepBytes) throws IOException {
        for (long until = end; until > from; until -= stepBytes) {
            if (write(file, Math.max(from, until - stepBytes), until)) {
                file.sync();
            }
        }
    }

    static boolean isZero(ByteBuffer block) {
        for (int at = 0; at < block.limit(); at += BLOCK) {
            int length = Math.min(BLOCK, block.limit() - at);
            if (block.slice(at, length).mismatch(ZEROS.slice(0, length)) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static ByteBuffer zeros(ByteBuffer block) {
        for (int at = 0; at < block.limit(); at++) {
            block.put(at, (byte) 0);
        }
        return block.rewind();
    }
}
