package io.windlass.kernel.archive;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * The metadata of a sealed file.
 *
 * <pre>
 *   table text | key words u16 | slim u16 | words u32 | count u32
 *   | first sequence u64 | last sequence u64 | digest u64
 * </pre>
 *
 * @param shape the layout of its rows
 * @param count how many rows, at least 1
 * @param firstSequence of the event that put the oldest row
 * @param lastSequence of the event that put the newest row
 * @param digest the part of the table's digest that these rows make up
 */
public record SealedFileInfo(Shape shape, int count, long firstSequence, long lastSequence, long digest) {
    private static final int DIGITS = 20;

    /** Writes this metadata to {@code sink}. */
    public void write(Sink sink) {
        sink.text(shape.table())
                .u16(shape.keyWords())
                .u16(shape.isSlim() ? 1 : 0)
                .u32(shape.words())
                .u32(count);
        sink.u64(firstSequence).u64(lastSequence).u64(digest);
    }

    /** Reads back what {@link #write} wrote. */
    public static SealedFileInfo read(Source source) {
        String table = source.text();
        int keyWords = source.u16();
        boolean isSlim = source.u16() != 0;
        Shape shape = new Shape(table, keyWords, source.u32(), isSlim);
        return new SealedFileInfo(shape, source.u32(), source.u64(), source.u64(), source.u64());
    }

    /** Its file's name. The two layouts of the same rows have different ones, since backups go by names. */
    public String name() {
        return shape.table() + "-" + digits(firstSequence) + "-" + digits(lastSequence)
                + (shape.isSlim() ? "-slim" : "") + ArchiveFiles.SUFFIX;
    }

    /** The layout of the same file with only {@code left} of its rows. */
    SealedFileInfo withCount(int left) {
        return new SealedFileInfo(shape, left, firstSequence, lastSequence, digest);
    }

    /** The number of blocks with hashes. */
    int hashBlocks() {
        return Block.count(count, Block.HASHES);
    }

    /** The number of the first block with rows. */
    int firstRows() {
        return 1 + hashBlocks();
    }

    /** The number of blocks. */
    int blocks() {
        return firstRows() + Block.count(count, Block.rows(shape.words()));
    }

    /** The size of the file, in bytes. */
    long bytes() {
        return Block.offset(blocks());
    }

    private static String digits(long sequence) {
        String digits = Long.toString(sequence);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }
}
