package io.windlass.kernel.scrub;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Reads a file of appended records, and tells damage from a torn end. Only an end that is cut short or ends in zeros is
 * torn. The scan continues after damage, at the next sound record. Confined to one thread.
 */
public final class RecordScan {
    /** More zeros than a record ends with. */
    private static final int TORN_ZEROS = 24;

    private final DiskReader file;
    private final Layout layout;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowStart;
    private long at;
    private long end;
    private long damagedAt = -1;

    /**
     * The head of a record: a count u32 of the units after the head, and a CRC32C of the bytes from an offset on.
     *
     * @param start the offset of the first record
     */
    public record Layout(
            int start, int headBytes, int countAt, int unitBytes, int countMax, int crcAt, int checkedFrom) {}

    /** Receives a sound record with its head, which is valid during the call. */
    @FunctionalInterface
    public interface Reader {
        void record(ByteBuffer record, long offset) throws IOException;
    }

    public RecordScan(DiskReader file, Layout layout) {
        this.file = file;
        this.layout = layout;
        this.at = layout.start;
        this.end = layout.start;
    }

    /** A check that passes the records to {@code reader}, and fails after the step that has met damage. */
    public static FileCheck check(ReadableDisk disk, String path, Layout layout, Reader reader) throws IOException {
        DiskReader file = disk.reader(path);
        RecordScan scan = new RecordScan(file, layout);
        return new FileCheck(
                () -> {
                    boolean hasMore = scan.step(reader);
                    if (scan.isDamaged()) {
                        throw new CorruptFileException(path, scan.damagedAt, "a record is unreadable");
                    }
                    return hasMore;
                },
                file);
    }

    /** Reads to the end, and closes the file. */
    public RecordScan readAll(Reader reader) throws IOException {
        new FileCheck(() -> step(reader), file).finish();
        return this;
    }

    /** The offset after the last sound record. */
    public long end() {
        return end;
    }

    public boolean isDamaged() {
        return damagedAt >= 0;
    }

    private boolean step(Reader reader) throws IOException {
        for (long until = at + FileCheck.STEP_BYTES; at < until; ) {
            if (at + layout.headBytes >= file.bytes()) {
                noteDamageIf(!isTorn());
                return false;
            }
            long length = length(at);
            if (length > 0 && at + length <= file.bytes() && isSound(bytes(at, length))) {
                noteDamageIf(at > end);
                reader.record(bytes(at, length), at);
                at += length;
                end = at;
            } else {
                at++;
            }
        }
        return true;
    }

    private void noteDamageIf(boolean isFound) {
        if (isFound && !isDamaged()) {
            damagedAt = end;
        }
    }

    private boolean isTorn() throws IOException {
        long rest = file.bytes() - end;
        int last = (int) Math.min(rest, TORN_ZEROS);
        if (rest <= layout.headBytes || bytes(file.bytes() - last, last).equals(ByteBuffer.allocate(last))) {
            return true;
        }
        if (length(end) <= rest) {
            return false;
        }
        // A whole record with a damaged count also seems cut short.
        ByteBuffer record = FileCheck.read(file, end, (int) rest);
        return !isSound(record.putInt(layout.countAt, (record.limit() - layout.headBytes) / layout.unitBytes));
    }

    /** The length that the head at an offset states; 0 if no record has it. */
    private long length(long offset) throws IOException {
        long count = bytes(offset, layout.headBytes).getInt(layout.countAt);
        return count < 1 || count > layout.countMax ? 0 : layout.headBytes + count * layout.unitBytes;
    }

    private boolean isSound(ByteBuffer record) {
        return record.getInt(layout.crcAt)
                == Hashes.crc32c(
                        record.array(), record.arrayOffset() + layout.checkedFrom, record.limit() - layout.checkedFrom);
    }

    private ByteBuffer bytes(long offset, long length) throws IOException {
        if (offset < windowStart || offset + length > windowStart + window.limit()) {
            window = FileCheck.read(file, offset, (int) length + FileCheck.STEP_BYTES);
            windowStart = offset;
        }
        return window.slice((int) (offset - windowStart), (int) length).order(ByteOrder.LITTLE_ENDIAN);
    }
}
