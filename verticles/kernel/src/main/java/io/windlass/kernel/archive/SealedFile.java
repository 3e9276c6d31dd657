package io.windlass.kernel.archive;

import io.windlass.base.wire.LittleEndian;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A sealed file that is complete, for lookups. It keeps no part of its content in memory. Used on
 * the reader's loop only.
 */
final class SealedFile {
    private static final int READ_BLOCKS = 256;

    private final SealedHeader header;
    private final SealedFileInfo holding;
    private final SealedFileCache files;

    /** A file that was just written. */
    SealedFile(SealedHeader header, SealedFileCache files) {
        this.header = header;
        this.holding = header.holding();
        this.files = files;
    }

    /** Opens an existing file and verifies its header block. */
    static SealedFile open(SealedFileInfo holding, SealedFileCache files) throws IOException {
        SealedFile unread = new SealedFile(SealedHeader.plain(holding), files);
        Optional<SealedHeader> header = SealedHeader.read(unread.read(0, 1), holding);
        if (header.isEmpty()) {
            throw unread.damaged(0, "another sealed file begins");
        }
        return new SealedFile(header.get(), files);
    }

    /** Receives the key hash of each row. */
    interface Known {
        /**
         * A row with this hash is in the file.
         *
         * @param isOther whether its id is outside the file's time range
         */
        void accept(long hash, boolean isOther);
    }

    /** Verifies the hashes and the last block of rows, passing each hash to {@code known}. */
    void check(Known known) throws IOException {
        checkHashes(known);
        read(holding.blocks() - 1, 1);
    }

    /** Verifies the whole file. */
    void verify() throws IOException {
        checkHashes((hash, isOther) -> {});
        copy(piece -> {});
    }

    /** Receives a file piece by piece. */
    interface Receiver {
        /** The next bytes. */
        void take(byte[] piece) throws IOException;
    }

    /** Passes the whole file to {@code receiver}, verifying each block. */
    void copy(Receiver receiver) throws IOException {
        for (int first = 0; first < header.blocks(); first += READ_BLOCKS) {
            receiver.take(read(first, Math.min(READ_BLOCKS, header.blocks() - first)));
        }
    }

    SealedHeader header() {
        return header;
    }

    /**
     * Looks up the row with {@code key}. Hashes are uniformly distributed unless clients craft
     * them, so the search starts at the interpolated block, gallops from there, and finishes with a
     * binary search.
     */
    Optional<long[]> find(long hash, long[] key) throws IOException {
        if (holding.count() == 0) {
            return Optional.empty();
        }
        int last = holding.hashBlocks() - 1;
        int low = 0;
        int high = last;
        int block = (int) (((hash >>> Integer.SIZE) * holding.hashBlocks()) >>> Integer.SIZE);
        int step = 1;
        while (true) {
            byte[] hashes = read(1 + block, 1);
            if (block > low && Long.compareUnsigned(hash(hashes, 0, 0), hash) >= 0) {
                high = block - 1;
                block = low > 0 ? (low + high) >>> 1 : Math.max(low, block - step);
            } else if (block < high && Long.compareUnsigned(hash(hashes, 0, count(block) - 1), hash) < 0) {
                low = block + 1;
                block = high < last ? (low + high) >>> 1 : Math.min(high, block + step);
            } else {
                return find(block, hashes, hash, key);
            }
            step *= 2;
        }
    }

    /** Scans the entries equal to {@code hash}, none of which precedes block {@code from}. */
    private Optional<long[]> find(int from, byte[] first, long hash, long[] key) throws IOException {
        byte[] hashes = first;
        int block = from;
        while (true) {
            for (int i = 0; i < count(block); i++) {
                int order = Long.compareUnsigned(hash(hashes, 0, i), hash);
                if (order > 0) {
                    return Optional.empty();
                }
                Optional<long[]> found = order == 0 ? row(block * Block.HASHES + i, key) : Optional.empty();
                if (found.isPresent()) {
                    return found;
                }
            }
            block++;
            if (block == holding.hashBlocks()) {
                return Optional.empty();
            }
            hashes = read(1 + block, 1);
        }
    }

    private static long hash(byte[] hashes, int at, int place) {
        return LittleEndian.u64(hashes, at + place * Long.BYTES);
    }

    /** The number of hashes in a block. */
    private int count(int block) {
        return Math.min(Block.HASHES, holding.count() - block * Block.HASHES);
    }

    /** The row at a place if it has this key. */
    private Optional<long[]> row(int place, long[] key) throws IOException {
        int words = holding.shape().words();
        int perBlock = Block.rows(words);
        byte[] rows = read(holding.firstRows() + place / perBlock, 1);
        int at = place % perBlock * words * Long.BYTES;
        long[] row = new long[words];
        for (int word = 0; word < words; word++) {
            row[word] = LittleEndian.u64(rows, at + word * Long.BYTES);
        }
        int keyWords = holding.shape().keyWords();
        return Arrays.equals(row, 0, keyWords, key, 0, keyWords) ? Optional.of(row) : Optional.empty();
    }

    private void checkHashes(Known known) throws IOException {
        HashCursor others = otherHashes();
        boolean isTimed = header.isTimed();
        long before = 0;
        for (int first = 0; first < holding.hashBlocks(); first += READ_BLOCKS) {
            int blocks = Math.min(READ_BLOCKS, holding.hashBlocks() - first);
            byte[] hashes = read(1 + first, blocks);
            for (int block = first; block < first + blocks; block++) {
                for (int i = 0; i < count(block); i++) {
                    long hash = hash(hashes, (block - first) * Block.BYTES, i);
                    if (Long.compareUnsigned(hash, before) < 0) {
                        throw damaged(1 + block, "hashes are not in order");
                    }
                    before = hash;
                    known.accept(hash, !isTimed || others.skip(hash));
                }
            }
        }
    }

    /** The hashes of the ids within the file's time range, and possibly others. */
    HashCursor timedHashes() {
        return new HashCursor(this, 1, header.isTimed() ? holding.count() : 0);
    }

    /** The hashes of the ids outside the file's time range. */
    HashCursor otherHashes() {
        return header.isTimed()
                ? new HashCursor(this, header.firstOthers(), header.others())
                : new HashCursor(this, 1, holding.count());
    }

    /** Reads and verifies {@code count} blocks. */
    byte[] read(int first, int count) throws IOException {
        ByteBuffer blocks = ByteBuffer.allocate(count * Block.BYTES);
        files.reader(holding).read(Block.offset(first), blocks);
        for (int i = 0; i < count; i++) {
            int at = i * Block.BYTES;
            if (blocks.position() < at + Block.BYTES || !Block.isSealed(blocks.array(), at, first + i)) {
                throw damaged(first + i, "a block of old rows is damaged");
            }
        }
        return blocks.array();
    }

    private DamagedArchiveException damaged(int block, String what) {
        return new DamagedArchiveException(files.path(holding), Block.offset(block), what);
    }
}
