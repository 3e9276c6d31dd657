package io.windlass.kernel.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.Arrays;
import java.util.Optional;

/**
 * The first block of a sealed file.
 *
 * <pre>
 *   "WLSEALED" | format u32 | what the file holds, see {@link SealedFileInfo}
 *   format 2:  | first time u64 | last time u64 | count of other ids u32
 *   format 3:  | count of the rows that are left u32, see {@link SealedThinning}
 * </pre>
 *
 * @param holding the file's metadata
 * @param times the time range of its ids; none in format 1
 * @param others the number of ids outside that range; format 2 repeats their hashes after the rows,
 *     and in format 1 these are all ids
 */
record SealedHeader(SealedFileInfo holding, IdTimes times, int others) {
    private static final long MAGIC = 0x4445_4c41_4553_4c57L;
    private static final int PLAIN = 1;
    private static final int TIMED = 2;
    private static final int THINNED = 3;

    /** The header of a file whose ids carry no times. */
    static SealedHeader plain(SealedFileInfo holding) {
        return new SealedHeader(holding, IdTimes.NONE, holding.count());
    }

    boolean isTimed() {
        return !times.isNone();
    }

    /** The number of the first block with hashes of ids outside the time range. */
    int firstOthers() {
        return holding.blocks();
    }

    /** The number of blocks. */
    int blocks() {
        return firstOthers() + (isTimed() ? Block.count(others, Block.HASHES) : 0);
    }

    byte[] block() {
        Sink sink = new Sink(Block.BYTES);
        sink.u64(MAGIC).u32(isTimed() ? TIMED : PLAIN);
        holding.write(sink);
        if (isTimed()) {
            sink.u64(times.first()).u64(times.last()).u32(others);
        }
        byte[] block = Arrays.copyOf(sink.toBytes(), Block.BYTES);
        Block.seal(block, 0, 0);
        return block;
    }

    /** The first block of the file that snapshots name as {@code named}, with {@code left} rows. */
    static byte[] thinnedBlock(SealedFileInfo named, int left) {
        Sink sink = new Sink(Block.BYTES).u64(MAGIC).u32(THINNED);
        named.write(sink);
        byte[] block = Arrays.copyOf(sink.u32(left).toBytes(), Block.BYTES);
        Block.seal(block, 0, 0);
        return block;
    }

    /** Parses a verified block; empty if it is not the header of the file {@code holding}. */
    static Optional<SealedHeader> read(byte[] block, SealedFileInfo holding) {
        Source source = new Source(block);
        if (source.u64() != MAGIC) {
            return Optional.empty();
        }
        int format = source.u32();
        if (format < PLAIN || format > THINNED || !SealedFileInfo.read(source).equals(holding)) {
            return Optional.empty();
        }
        if (format == THINNED) {
            return Optional.of(plain(holding.withCount(source.u32())));
        }
        return Optional.of(
                format == PLAIN
                        ? plain(holding)
                        : new SealedHeader(holding, new IdTimes(source.u64(), source.u64()), source.u32()));
    }

    /** The size of the file that begins with a verified block. */
    static long fileBytes(byte[] block) {
        Source source = new Source(block);
        source.position(Long.BYTES + Integer.BYTES);
        return read(block, SealedFileInfo.read(source))
                .map(header -> Block.offset(header.blocks()))
                .orElse(Long.MAX_VALUE);
    }
}
