package io.windlass.kernel.archive;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.DiskDraft;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Writes the files of a run in steps, one range of hashes after the other: a full filter from memory, or the merge of
 * other runs. A merge holds one piece of its filter at a time, and reads and writes sequentially.
 */
final class RunWriter implements Closeable {
    private static final int STEP_KEYS = 1 << 14;

    /** The number of pieces between two checks of the free space. */
    private static final int CHECKED_PIECES = 16;

    private final IndexFiles files;
    private final RunInputs inputs;
    private final BlockedFilter filter;

    private final long[] piece;
    private final ByteBuffer pieceBytes;
    private final ByteBuffer block = ByteBuffer.allocate(Block.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private IndexRun run;
    private DiskDraft filterDraft;
    private DiskDraft entryDraft;
    private int pieces;
    private int filterFiles;
    private int fileBytes;
    private int blocks;
    private int pagedIn;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    /** Prepares to store {@code planned}, after adding the started {@code inputs} to its filter. */
    RunWriter(IndexFiles files, IndexRun planned, RunInputs inputs) {
        this.files = files;
        this.inputs = inputs;
        this.filter = planned.filter();
        this.run = planned.stored(files.newId(planned), planned.keys(), filter);
        this.piece = new long[planned.hasEntries() ? filter.pieceBytes() / Long.BYTES : 0];
        this.pieceBytes = ByteBuffer.allocate(filter.pieceBytes());
        filter.makePiece(words -> BlockedFilter.cleared(piece));
    }

    /** The run, which can be searched after the last step. */
    IndexRun run() {
        return run;
    }

    /** Takes the next step; false when the run is durable. */
    boolean step() throws IOException {
        if (pieces == filter.pieces()) {
            // New ids do not probe the filters of timed ones.
            if (run.times().equals(IdTimes.ALL)) {
                touched += run.filter().pageIn(pagedIn++);
                return pagedIn < pieces;
            }
            return false;
        }
        for (int i = 0; i < STEP_KEYS; i++) {
            if (inputs.left() == 0 || filter.pieceOf(inputs.hash()) != pieces) {
                writePiece();
                break;
            }
            add(inputs.hash(), inputs.take());
        }
        return true;
    }

    private void add(long hash, int file) throws IOException {
        if (file < 0) {
            return;
        }
        if (block.position() + HashCursor.ENTRY_BYTES > Block.CONTENT) {
            writeBlock();
        }
        block.putLong(hash).putInt(file);
        filter.add(hash);
    }

    private void writeBlock() throws IOException {
        if (entryDraft == null) {
            entryDraft = files.draft(files.entryFile(run).path(), run.keys() * HashCursor.ENTRY_BYTES);
        }
        Block.seal(block.array(), 0, (int) run.id() + blocks++);
        entryDraft.append(block.clear());
        block.clear();
    }

    private void writePiece() throws IOException {
        String path = files.filterPath(run, filterFiles);
        if (fileBytes == 0) {
            filterDraft = files.draft(path, filter.fileBytes(filterFiles));
        } else if (pieces % CHECKED_PIECES == 0) {
            files.requireRoom(filter.bytes());
        }
        filterDraft.append(filter.seal(pieces++, run.id(), pieceBytes));
        filter.makePiece(words -> BlockedFilter.cleared(piece));
        fileBytes += filter.pieceBytes();
        if (fileBytes == filter.fileBytes(filterFiles)) {
            files.install(filterDraft, path);
            filterFiles++;
            fileBytes = 0;
        }
        if (pieces == filter.pieces()) {
            finish();
        }
    }

    private void finish() throws IOException {
        Invariant.hold(inputs.left() == 0, "the hashes of a merge are not in order");
        if (run.hasEntries()) {
            writeBlock();
            files.install(entryDraft, files.entryFile(run).path());
        }
        run = files.map(run.stored(run.id(), filter.count(), filter));
    }

    /** Discards the unfinished files. */
    @Override
    public void close() throws IOException {
        if (filterDraft != null) {
            filterDraft.close();
        }
        if (entryDraft != null) {
            entryDraft.close();
        }
    }
}
