package io.windlass.kernel.log;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.ports.DiskDraft;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.Deflater;

/** Writes the bytes of a segment as an {@link ArchivedSegment}. Confined to one thread. */
final class SegmentCompressor implements DiskDraft {
    private final DiskDraft file;
    private final MarkedSegment marks;
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private final ByteBuffer plain = ByteBuffer.allocate(ArchivedSegment.BLOCK_BYTES);
    private final byte[] packed = new byte[2 * ArchivedSegment.BLOCK_BYTES];
    private final Sink blocks = new Sink(1 << 10);
    private long bytes;

    /**
     * @param marks written as they are when the file is finished
     */
    SegmentCompressor(DiskDraft file, MarkedSegment marks) {
        this.file = file;
        this.marks = marks;
    }

    @Override
    public void append(ByteBuffer source) throws IOException {
        while (source.hasRemaining()) {
            int count = Math.min(source.remaining(), plain.remaining());
            plain.put(source.slice(source.position(), count));
            source.position(source.position() + count);
            if (!plain.hasRemaining()) {
                writeBlock();
            }
        }
    }

    @Override
    public void finish() throws IOException {
        if (plain.position() > 0) {
            writeBlock();
        }
        Sink index = new Sink(1 << 10).u64(marks.segment()).u64(bytes).raw(blocks.toBytes());
        marks.write(index);
        int length = index.length();
        int sum = Hashes.crc32c(index.array(), 0, length);
        file.append(ByteBuffer.wrap(
                index.u32(ArchivedSegment.FORMAT).u32(length).u32(sum).toBytes()));
        file.finish();
    }

    @Override
    public void close() throws IOException {
        deflater.end();
        file.close();
    }

    private void writeBlock() throws IOException {
        deflater.reset();
        deflater.setInput(plain.array(), 0, plain.position());
        deflater.finish();
        int length = deflater.deflate(packed);
        Invariant.hold(deflater.finished(), "a block has doubled by compression");
        file.append(ByteBuffer.wrap(packed, 0, length));
        blocks.u32(length).u32(Hashes.crc32c(packed, 0, length));
        bytes += plain.position();
        plain.clear();
    }
}
