package io.windlass.kernel.log;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Reads a compressed segment as if it were plain. The file is written once and read in ranges, and
 * a checksum covers each of its bytes. Little-endian.
 *
 * <pre>
 *   blocks   32 KiB of the segment each, deflated (RFC 1950)
 *   index    segment u64 | plain bytes u64 | for each block: length u32, crc32c u32
 *            | the marks of a {@link MarkedSegment}, if any
 *   footer   format u32 | length of the index u32 | crc32c u32 of the index
 * </pre>
 *
 * <p>Confined to one thread.
 */
final class ArchivedSegment implements DiskReader {
    static final int BLOCK_BYTES = 32 << 10;
    static final int FORMAT = 1;

    private static final int FOOTER_BYTES = 12;
    private static final int INDEX_BYTES_MIN = 16;
    private static final int INDEX_BYTES_MAX = 4 << 20;

    private final DiskReader file;
    private final String path;
    private final long bytes;
    private final long[] starts;
    private final int[] sums;
    private final Optional<MarkedSegment> marks;
    private final Inflater inflater = new Inflater();
    private final byte[] plain = new byte[BLOCK_BYTES];
    private int inflated = -1;

    private ArchivedSegment(DiskReader file, String path, long segment, Source index) {
        this.file = file;
        this.path = path;
        this.bytes = index.u64();
        this.sums = new int[(int) ((bytes + BLOCK_BYTES - 1) / BLOCK_BYTES)];
        this.starts = new long[sums.length + 1];
        for (int block = 0; block < sums.length; block++) {
            starts[block + 1] = starts[block] + index.u32();
            sums[block] = index.u32();
        }
        this.marks = MarkedSegment.read(segment, index);
    }

    static ArchivedSegment open(ReadableDisk disk, String path, long segment) throws IOException {
        DiskReader file = disk.reader(path);
        try {
            Source index = index(file, path);
            if (index.u64() != segment) {
                throw new DamagedLogException(path, 0, "another segment is");
            }
            return new ArchivedSegment(file, path, segment, index);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** The sparse index, which spares a reader from inflating the whole segment. */
    Optional<MarkedSegment> marks() {
        return marks;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public int read(long offset, ByteBuffer target) throws IOException {
        long at = offset;
        while (target.hasRemaining() && at < bytes) {
            inflate((int) (at / BLOCK_BYTES));
            int from = (int) (at % BLOCK_BYTES);
            int count = (int) Math.min(Math.min(BLOCK_BYTES - from, target.remaining()), bytes - at);
            target.put(plain, from, count);
            at += count;
        }
        return (int) (at - offset);
    }

    @Override
    public int readMapped(long offset, ByteBuffer target) throws IOException {
        return read(offset, target);
    }

    @Override
    public void close() throws IOException {
        inflater.end();
        file.close();
    }

    private void inflate(int block) throws IOException {
        if (block == inflated) {
            return;
        }
        inflated = -1;
        byte[] packed = range(file, starts[block], (int) (starts[block + 1] - starts[block]));
        if (Hashes.crc32c(packed, 0, packed.length) != sums[block]) {
            throw new DamagedLogException(path, starts[block], "a block has a wrong checksum");
        }
        try {
            inflater.reset();
            inflater.setInput(packed);
            inflater.inflate(plain);
        } catch (DataFormatException e) {
            throw new DamagedLogException(path, starts[block], e.getMessage());
        }
        inflated = block;
    }

    private static Source index(DiskReader file, String path) throws IOException {
        long end = Math.max(0, file.bytes() - FOOTER_BYTES);
        Source footer = new Source(range(file, end, FOOTER_BYTES));
        int format = footer.u32();
        int length = footer.u32();
        if (format != FORMAT || length < INDEX_BYTES_MIN || length > Math.min(end, INDEX_BYTES_MAX)) {
            throw new DamagedLogException(path, end, "the footer is unreadable");
        }
        byte[] index = range(file, end - length, length);
        if (Hashes.crc32c(index, 0, length) != footer.u32()) {
            throw new DamagedLogException(path, end - length, "the index has a wrong checksum");
        }
        return new Source(index);
    }

    private static byte[] range(DiskReader file, long offset, int length) throws IOException {
        ByteBuffer range = ByteBuffer.allocate(length);
        file.read(offset, range);
        return range.array();
    }
}
