package io.windlass.kernel.archive;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Rewrites, in steps, the sealed files in which a {@link RowSieve} changes any row, or drops at least half. A file
 * keeps its name, and snapshots keep its first count and digest, so replicas need not agree on it.
 * Rows lie in the order of their hashes, so one block is a fair sample. Used on the reader's loop
 * only.
 */
public final class SealedThinning {
    private static final int STEP_BLOCKS = 64;

    private final Disk disk;
    private final SealedFileCache open;
    private final ArchivedTable table;
    private final List<SealedFileInfo> named;
    private final RowSieve sieve;

    /** Whether one changed row is worth a rewrite. */
    private final boolean isThorough;

    private boolean hasChanged;
    private int number;

    /** The hashes of the file that is being read; empty between files. */
    private Optional<HashCursor> hashes = Optional.empty();

    private LongStream.Builder keptHashes = LongStream.builder();
    private LongStream.Builder keptRows = LongStream.builder();
    private int block;

    SealedThinning(
            Disk disk,
            SealedFileCache open,
            ArchivedTable table,
            List<SealedFileInfo> named,
            int from,
            RowSieve sieve,
            boolean isThorough) {
        this.disk = disk;
        this.open = open;
        this.table = table;
        this.named = named;
        this.number = from;
        this.sieve = sieve;
        this.isThorough = isThorough;
    }

    /** Takes the next step; false when all files are done. */
    public boolean step() throws IOException {
        if (number == named.size()) {
            return false;
        }
        SealedFile file = table.file(number);
        SealedFileInfo layout = file.header().holding();
        if (hashes.isEmpty()) {
            if (layout.count() == 0 || file.header().isTimed() || !(isThorough || isMostlyExpired(file))) {
                number++;
                return true;
            }
            hashes = Optional.of(file.otherHashes());
            block = 0;
        }
        int blocks = layout.blocks() - layout.firstRows();
        for (int end = Math.min(blocks, block + STEP_BLOCKS); block < end; block++) {
            sift(rows(file, block), hashes.get());
        }
        if (block == blocks) {
            if (hasChanged) {
                replace();
            }
            hasChanged = false;
            hashes = Optional.empty();
            keptHashes = LongStream.builder();
            keptRows = LongStream.builder();
            number++;
        }
        return true;
    }

    private boolean isMostlyExpired(SealedFile file) throws IOException {
        List<long[]> sample = rows(file, 0);
        return 2 * sample.stream().filter(row -> sieve.sift(row).isPresent()).count() <= sample.size();
    }

    private static List<long[]> rows(SealedFile file, int block) throws IOException {
        SealedFileInfo layout = file.header().holding();
        int words = layout.shape().words();
        int perBlock = Block.rows(words);
        LongBuffer content = ByteBuffer.wrap(file.read(layout.firstRows() + block, 1))
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer();
        List<long[]> rows = new ArrayList<>();
        for (int left = Math.min(perBlock, layout.count() - block * perBlock); left > 0; left--) {
            long[] row = new long[words];
            content.get(row);
            rows.add(row);
        }
        return rows;
    }

    private void sift(List<long[]> rows, HashCursor cursor) throws IOException {
        for (long[] row : rows) {
            Optional<long[]> kept = sieve.sift(row);
            hasChanged |= kept.isEmpty() || !Arrays.equals(kept.get(), row);
            if (kept.isPresent()) {
                keptHashes.add(cursor.peek());
                Arrays.stream(kept.get()).forEach(keptRows);
            }
            cursor.skip();
        }
    }

    /** The table learns of the new file even if only its last sync has failed. */
    private void replace() throws IOException {
        SealedFileInfo holding = named.get(number);
        long[] left = keptHashes.build().toArray();
        SealedFileInfo layout = holding.withCount(left.length);
        int words = holding.shape().words();
        try (DiskDraft draft = disk.draft(open.path(holding), Math.min(layout.bytes(), STEP_BLOCKS * Block.BYTES))) {
            draft.append(ByteBuffer.wrap(SealedHeader.thinnedBlock(holding, left.length)));
            write(draft, left, Block.HASHES, 1);
            write(draft, keptRows.build().toArray(), Block.rows(words) * words, layout.firstRows());
            draft.finish();
        } finally {
            open.close();
            table.replace(number, SealedFile.open(holding, open));
        }
    }

    private static void write(DiskDraft draft, long[] words, int perBlock, int firstBlock) throws IOException {
        for (int from = 0; from < words.length; from += perBlock) {
            ByteBuffer block = ByteBuffer.allocate(Block.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            block.asLongBuffer().put(words, from, Math.min(perBlock, words.length - from));
            Block.seal(block.array(), 0, firstBlock + from / perBlock);
            draft.append(block);
        }
    }
}
