package io.windlass.kernel.archive;

import io.windlass.base.wire.LittleEndian;
import java.io.IOException;
import java.util.Optional;

/**
 * A sealed file that is complete, for lookups. It keeps no part of its content in memory. Used on
 * the reader's loop only.
 */
final class SealedFile {
    private static final int READ_BLOCKS = 256;

    private final SealedHeader header;
    private final SealedFileInfo holding;
    private final BlockFile file;

    /** A file that was just written. */
    SealedFile(SealedHeader header, SealedFileCache files) {
        this.header = header;
        this.holding = header.holding();
        this.file = new BlockFile(files, files.path(holding), 0);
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

    /** Looks up the row with {@code key}. */
    Optional<long[]> find(long hash, long[] key) throws IOException {
        HashCursor hashes = hashes();
        for (hashes.seek(hash); hashes.isAt(hash); hashes.skip()) {
            Optional<long[]> found = row((int) hashes.position(), key);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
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
        return holding.shape().match(row, key);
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

    /** The hashes of all rows. */
    HashCursor hashes() {
        return new HashCursor(file, 1, holding.count(), Long.BYTES);
    }

    /** The hashes of the ids outside the file's time range. */
    HashCursor otherHashes() {
        return header.isTimed() ? new HashCursor(file, header.firstOthers(), header.others(), Long.BYTES) : hashes();
    }

    /** Reads and verifies {@code count} blocks. */
    byte[] read(int first, int count) throws IOException {
        byte[] blocks = new byte[count * Block.BYTES];
        file.read(first, blocks);
        return blocks;
    }

    private DamagedArchiveException damaged(int block, String what) {
        return new DamagedArchiveException(file.path(), Block.offset(block), what);
    }
}
