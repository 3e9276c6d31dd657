package io.windlass.kernel.archive;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Arrays;

/**
 * Writes one sealed file in steps of about half a millisecond of CPU time, so that other work on
 * the reader's loop can run in between.
 *
 * <p>An existing file from an earlier run is rewritten, since a killed process may have left it
 * only in the page cache.
 *
 * <pre>
 *   order -> ... -> filters -> ... -> block 0 -> hashes -> ... -> rows -> ... -> others -> finish
 * </pre>
 */
public final class SealedWriter implements Closeable {
    private static final int BLOCKS = 32;

    /** Fewer blocks per step for hashes, which must also be sorted and added to the filter. */
    private static final int HASH_BLOCKS = 4;

    private final Disk disk;
    private final ArchivedTable table;
    private final RowsToSeal rows;
    private final SealedFileInfo holding;
    private final SealedFileCache open;
    private final String path;
    private final SealedOrder order;
    private SealedHeader header;
    private boolean isOrdering;
    private boolean isBegun;
    private boolean isClosed;
    private DiskDraft file;

    /** The sorted hashes of the ids outside the time range. */
    private long[] others = {};

    private int otherCount;

    /** The write buffer, reused by each step. */
    private final byte[] piece = new byte[BLOCKS * Block.BYTES];

    private int next = 1;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    SealedWriter(
            Disk disk, SealedFileCache open, String path, ArchivedTable table, RowsToSeal rows, SealedOrder order) {
        this.disk = disk;
        this.open = open;
        this.path = path;
        this.table = table;
        this.rows = rows;
        this.holding = rows.holding();
        this.order = order;
    }

    /** Describes the file that is being written. */
    public SealedFileInfo holding() {
        return holding;
    }

    /** Takes the next step; false when the file is complete, durable and found by lookups. */
    public boolean step() throws IOException {
        if (isClosed) {
            throw new IOException("the archive was closed while a file was written: " + path);
        }
        try {
            return stepOn();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The present filters of the table. */
    public Filters filters() {
        return table.filters();
    }

    private boolean stepOn() throws IOException {
        if (header == null) {
            order();
            return true;
        }
        if (!isBegun) {
            if (!table.prepare(header)) {
                begin();
            }
            return true;
        }
        if (next < header.blocks()) {
            int count = blocks();
            Arrays.fill(piece, 0, count * Block.BYTES, (byte) 0);
            for (int i = 0; i < count; i++) {
                write(i * Block.BYTES, next + i);
            }
            file.append(ByteBuffer.wrap(piece, 0, count * Block.BYTES));
            next += count;
            return true;
        }
        file.finish();
        close();
        table.add(new SealedFile(header, open));
        return false;
    }

    /** Runs one step of sorting the rows. The last step determines the header. */
    private void order() {
        if (!isOrdering) {
            isOrdering = true;
            order.begin(holding.count(), IdTimes.of(rows));
        } else if (!order.step(rows)) {
            header = order.header(holding);
            others = new long[header.isTimed() ? header.others() : 0];
        }
    }

    private void begin() throws IOException {
        long bytes = Block.offset(header.blocks());
        if (!disk.hasRoom(bytes)) {
            throw new IOException("no space for a file of " + bytes + " bytes: " + path);
        }
        isBegun = true;
        file = disk.draft(path, bytes);
        file.append(ByteBuffer.wrap(header.block()));
    }

    private int blocks() {
        return next < holding.firstRows()
                ? Math.min(HASH_BLOCKS, holding.firstRows() - next)
                : Math.min(BLOCKS, header.blocks() - next);
    }

    private void write(int at, int number) {
        LongBuffer content = ByteBuffer.wrap(piece, at, Block.CONTENT)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer();
        if (number < holding.firstRows()) {
            writeHashes(content, (number - 1) * Block.HASHES);
        } else if (number >= header.firstOthers()) {
            int from = (number - header.firstOthers()) * Block.HASHES;
            content.put(others, from, Math.min(Block.HASHES, others.length - from));
        } else {
            int perBlock = Block.rows(holding.shape().words());
            writeRows(content, (number - holding.firstRows()) * perBlock, perBlock);
        }
        Block.seal(piece, at, number);
    }

    /**
     * Writes a block of hashes and adds them to the filter, which sorted hashes fill sequentially.
     */
    private void writeHashes(LongBuffer content, int from) {
        int to = Math.min(from + Block.HASHES, holding.count());
        for (int place = from; place < to; place++) {
            long hash = order.hash(place);
            content.put(hash);
            boolean isOther = !header.isTimed() || order.isOther(place);
            table.expect(hash, isOther);
            if (isOther && header.isTimed()) {
                others[otherCount++] = hash;
            }
        }
    }

    private void writeRows(LongBuffer content, int from, int perBlock) {
        int to = Math.min(from + perBlock, holding.count());
        for (int place = from; place < to; place++) {
            touched += rows.touch(order.row(place));
        }
        for (int place = from; place < to; place++) {
            rows.copy(order.row(place), content);
        }
    }

    /** Abandons the file if it is incomplete. Further steps fail. */
    @Override
    public void close() throws IOException {
        isClosed = true;
        if (file != null) {
            file.close();
        }
    }
}
