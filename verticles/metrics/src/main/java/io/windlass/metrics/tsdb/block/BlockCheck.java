package io.windlass.metrics.tsdb.block;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Checks every byte of a block in the format of {@link BlockWriter}. */
public final class BlockCheck {
    private final DiskReader file;
    private final String path;
    private final CRC32C checksum = new CRC32C();
    private ByteBuffer entries;
    private int directory;
    private int offset = SampleBlock.HEADER_BYTES;
    private int regionEnd = offset;
    private int expected;
    private int region;

    private BlockCheck(DiskReader file, String path) {
        this.file = file;
        this.path = path;
    }

    public static FileCheck open(ReadableDisk disk, String path) throws IOException {
        DiskReader file = disk.reader(path);
        return new FileCheck(new BlockCheck(file, path)::step, file);
    }

    private boolean step() throws IOException {
        if (entries == null) {
            readFrame();
        }
        int start = offset;
        ByteBuffer piece = FileCheck.read(file, start, FileCheck.STEP_BYTES + Integer.BYTES);
        while (offset < directory && offset - start < FileCheck.STEP_BYTES) {
            if (offset == regionEnd) {
                int next = ++region * BlockWriter.ENTRY_BYTES;
                regionEnd = next < entries.limit() ? entries.getInt(next + Integer.BYTES) : directory;
                expected = piece.getInt(offset - start);
                offset += Integer.BYTES;
                checksum.reset();
            }
            int length = Math.min(regionEnd - offset, piece.limit() - (offset - start));
            checksum.update(piece.slice(offset - start, length));
            offset += length;
            require(offset < regionEnd || (int) checksum.getValue() == expected, "a series");
        }
        return offset < directory;
    }

    private void readFrame() throws IOException {
        long end = file.bytes() - BlockWriter.FOOTER_BYTES;
        ByteBuffer header = FileCheck.read(file, 0, offset);
        require(
                end >= offset && header.getInt() == BlockWriter.MAGIC && header.getInt() == BlockWriter.VERSION,
                "the header");
        ByteBuffer footer = FileCheck.read(file, end, BlockWriter.FOOTER_BYTES);
        long length = Integer.toUnsignedLong(footer.getInt()) * BlockWriter.ENTRY_BYTES;
        directory = footer.getInt();
        require(directory >= offset && directory + length == end, "the footer");
        entries = FileCheck.read(file, directory, (int) length);
        require(
                footer.getInt() == Hashes.crc32c(entries.array(), entries.arrayOffset(), entries.limit())
                        && footer.getInt() == BlockWriter.MAGIC,
                "the directory");
    }

    private void require(boolean isSound, String part) throws CorruptFileException {
        if (!isSound) {
            throw new CorruptFileException(path, offset, part + " is unreadable");
        }
    }
}
