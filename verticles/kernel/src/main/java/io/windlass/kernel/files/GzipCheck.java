package io.windlass.kernel.files;

import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.scrub.FileCheck;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Checks a gzip file of several members. */
final class GzipCheck extends InputStream {
    private final DiskReader file;
    private final String path;
    private GZIPInputStream plain;
    private long offset;

    private GzipCheck(DiskReader file, String path) {
        this.file = file;
        this.path = path;
    }

    static FileCheck open(ReadableDisk disk, String path) throws IOException {
        GzipCheck check = new GzipCheck(disk.reader(path), path);
        return new FileCheck(check::step, check.file);
    }

    private boolean step() throws IOException {
        try {
            plain = plain == null ? new GZIPInputStream(this) : plain;
            if (plain.skip(FileCheck.STEP_BYTES) > 0) {
                return true;
            }
        } catch (ZipException | EOFException e) {
            throw new CorruptFileException(path, offset, "a member is unreadable");
        }
        plain.close();
        if (available() > 0) {
            throw new CorruptFileException(path, offset, "the header of a member is unreadable");
        }
        return false;
    }

    @Override
    public int available() {
        return offset < file.bytes() ? 1 : 0;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
        int count = file.read(offset, ByteBuffer.wrap(target, from, length));
        offset += count;
        return count == 0 ? -1 : count;
    }
}
