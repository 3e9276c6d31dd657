package io.windlass.metrics.tsdb.block;

import io.windlass.base.wire.Hashes;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An immutable file of samples in the format of {@link BlockWriter}. Thread-safe. */
public final class SampleBlock {
    private static final Logger LOG = LoggerFactory.getLogger(SampleBlock.class);
    static final int HEADER_BYTES = 8;

    private final BlockName name;
    private final Path file;
    private final MappedByteBuffer map;
    private final long writtenMillis;
    private final int series;
    private final int directory;
    private final AtomicBoolean isDamaged = new AtomicBoolean();

    private SampleBlock(BlockName name, Path file, MappedByteBuffer map, long writtenMillis) {
        this.writtenMillis = writtenMillis;
        this.name = name;
        this.file = file;
        this.map = map;
        int footer = map.capacity() - BlockWriter.FOOTER_BYTES;
        this.series = footer < HEADER_BYTES ? 0 : map.getInt(footer);
        this.directory = footer < HEADER_BYTES ? 0 : map.getInt(footer + 4);
    }

    /** Maps a file; empty if its header, directory or footer is damaged. */
    static Optional<SampleBlock> open(BlockName name, Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            if (channel.size() > Integer.MAX_VALUE) {
                return Optional.empty();
            }
            MappedByteBuffer map = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            map.order(ByteOrder.LITTLE_ENDIAN);
            SampleBlock block = new SampleBlock(
                    name, file, map, Files.getLastModifiedTime(file).toMillis());
            if (block.hasSoundFrame()) {
                return Optional.of(block);
            }
            block.unmap();
            return Optional.empty();
        }
    }

    public boolean hasSoundFrame() {
        int footer = map.capacity() - BlockWriter.FOOTER_BYTES;
        long entries = (long) series * BlockWriter.ENTRY_BYTES;
        if (series < 0
                || directory < HEADER_BYTES
                || directory + entries != footer
                || map.getInt(0) != BlockWriter.MAGIC
                || map.getInt(footer + 12) != BlockWriter.MAGIC) {
            return false;
        }
        byte[] all = new byte[(int) entries];
        map.get(directory, all);
        return Hashes.crc32c(all, 0, all.length) == map.getInt(footer + 8);
    }

    /** Whether a reader has found the samples of a series damaged. */
    public boolean isDamaged() {
        return isDamaged.get();
    }

    public BlockName name() {
        return name;
    }

    public Path file() {
        return file;
    }

    /** The time of its file; all its samples have arrived before it. */
    public long writtenMillis() {
        return writtenMillis;
    }

    public long length() {
        return map.capacity();
    }

    /** Passes the series ids to {@code reader} in ascending order. */
    public void series(IntConsumer reader) {
        for (int i = 0; i < series; i++) {
            reader.accept(id(i));
        }
    }

    /** The highest series id; 0 if the block is empty. */
    public int lastSeries() {
        return series == 0 ? 0 : id(series - 1);
    }

    /** The chunks of a series; none if they are damaged. Valid while the block is mapped. */
    public ChunkCursor chunks(int wanted) {
        int low = 0;
        int high = series - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int id = id(middle);
            if (id == wanted) {
                return region(middle);
            }
            if (id < wanted) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return new ChunkCursor(ByteBuffer.allocate(0));
    }

    /**
     * Releases the mapping; no thread may read the block afterwards. A deleted file keeps its disk
     * space while it is mapped, and the garbage collector may take days to release it.
     */
    void unmap() {
        unmap(map, file);
    }

    static void unmap(ByteBuffer map, Path file) {
        try {
            Class<?> unsafe = Class.forName("sun.misc.Unsafe");
            Field instance = unsafe.getDeclaredField("theUnsafe");
            instance.setAccessible(true);
            unsafe.getMethod("invokeCleaner", ByteBuffer.class).invoke(instance.get(null), map);
        } catch (ReflectiveOperationException unsupported) {
            LOG.debug("{} stays mapped until it is collected", file, unsupported);
        }
    }

    private int id(int index) {
        return map.getInt(directory + index * BlockWriter.ENTRY_BYTES);
    }

    private ChunkCursor region(int index) {
        int entry = directory + index * BlockWriter.ENTRY_BYTES + Integer.BYTES;
        int start = map.getInt(entry);
        int end = index + 1 < series ? map.getInt(entry + BlockWriter.ENTRY_BYTES) : directory;
        int length = end - start - Integer.BYTES;
        if (start >= HEADER_BYTES && length >= 0 && end <= directory) {
            ByteBuffer chunks = map.slice(start + Integer.BYTES, length);
            CRC32C checksum = new CRC32C();
            checksum.update(chunks);
            if ((int) checksum.getValue() == map.getInt(start)) {
                return new ChunkCursor(chunks.rewind());
            }
        }
        if (!isDamaged.getAndSet(true)) {
            LOG.error("{} is damaged: queries leave out the series that fail their checksum", file);
        }
        return new ChunkCursor(ByteBuffer.allocate(0));
    }
}
