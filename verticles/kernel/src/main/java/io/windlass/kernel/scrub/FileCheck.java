package io.windlass.kernel.scrub;

import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Reads one file in steps of about {@link #STEP_BYTES}. Confined to one thread. */
public record FileCheck(Step step, Closeable file) implements Closeable {
    public static final int STEP_BYTES = 128 << 10;

    /** A check that has nothing more to read. */
    public static final FileCheck DONE = new FileCheck(() -> false, () -> {});

    /** One step; false after the last. Damage is a {@link CorruptFileException}. */
    @FunctionalInterface
    public interface Step {
        boolean run() throws IOException;
    }

    /** Judges the pieces of a file in order. */
    @FunctionalInterface
    public interface Pieces {
        boolean isSound(byte[] piece, long offset, long fileBytes);
    }

    /** Checks pieces of {@code pieceBytes}; the last one is shorter, and may be empty. */
    public static FileCheck ofPieces(ReadableDisk disk, String path, int pieceBytes, Pieces pieces) throws IOException {
        DiskReader file = disk.reader(path);
        long[] offset = {0};
        return new FileCheck(
                () -> {
                    byte[] piece = read(file, offset[0], pieceBytes).array();
                    if (!pieces.isSound(piece, offset[0], file.bytes())) {
                        throw new CorruptFileException(path, offset[0], "a checksum is wrong");
                    }
                    offset[0] += piece.length;
                    return piece.length == pieceBytes;
                },
                file);
    }

    /** Checks a file that ends with the CRC32C of the rest. */
    public static FileCheck ofTrailer(ReadableDisk disk, String path) throws IOException {
        // Any bytes, followed by their little-endian checksum, have this one.
        int residue = 0x48674bc7;
        return ofChecksum(disk, path, residue);
    }

    /** Checks the CRC32C of a whole file. */
    public static FileCheck ofChecksum(ReadableDisk disk, String path, int expected) throws IOException {
        CRC32C crc = new CRC32C();
        return ofPieces(disk, path, STEP_BYTES, (piece, offset, bytes) -> {
            crc.update(piece);
            return piece.length == STEP_BYTES || (int) crc.getValue() == expected;
        });
    }

    /** Up to {@code bytes} bytes of a file, little-endian. */
    public static ByteBuffer read(DiskReader file, long offset, int bytes) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(bytes, file.bytes() - offset));
        file.read(offset, piece);
        return piece.clear().order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Takes all steps, and closes the file. */
    public void finish() throws IOException {
        try (file) {
            while (step.run()) {
                // Each step checks a part.
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
