package io.windlass.kernel.archive;

import io.windlass.kernel.ports.DiskReader;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A file of checksummed blocks.
 *
 * @param salt is added to the number of each block, so that a block of another file is rejected
 */
record BlockFile(SealedFileCache files, String path, int salt) {
    /** Fills {@code blocks} from the block {@code first} on, and verifies them. */
    void read(int first, byte[] blocks) throws IOException {
        DiskReader reader = files.reader(path);
        int bytes = reader.read(Math.min(Block.offset(first), reader.bytes()), ByteBuffer.wrap(blocks));
        for (int at = 0; at < blocks.length; at += Block.BYTES) {
            int number = first + at / Block.BYTES;
            if (bytes < at + Block.BYTES || !Block.isSealed(blocks, at, number + salt)) {
                throw new DamagedArchiveException(path, Block.offset(number), "a block of old rows is damaged");
            }
        }
    }
}
