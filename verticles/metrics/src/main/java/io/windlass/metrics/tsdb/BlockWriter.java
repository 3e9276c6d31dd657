package io.windlass.metrics.tsdb;

import io.windlass.base.wire.Hashes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Writes a block, series by series in the order of their numbers; {@link SampleBlock} reads it.
 *
 * <pre>
 *   header      "WLSB" u32 | version u32
 *   region      crc32c of the rest u32 | chunks          one for each series
 *   directory   number u32 | start of its region u32     for each series
 *   footer      series u32 | start of the directory u32 | crc32c of the directory u32 | "WLSB" u32
 * </pre>
 *
 * <p>Little-endian. The file has another name until it is whole and on the disk.
 */
final class BlockWriter implements Closeable {
    static final int MAGIC = 0x42534C57;
    static final int VERSION = 1;
    static final int ENTRY_BYTES = 8;
    static final int FOOTER_BYTES = 16;

    /** Longer chunks take less space, shorter ones are read faster for a short time. */
    private static final int CHUNK_SAMPLES = 480;

    private static final int BUFFER_BYTES = 1 << 18;

    private final Path file;
    private final Path draft;
    private final FileChannel channel;
    private final Bits region = new Bits();
    private ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private int[] directory = new int[1 << 10];
    private int series;
    private long written;

    BlockWriter(Path file) throws IOException {
        this.file = file;
        this.draft = file.resolveSibling(file.getFileName() + ".draft");
        Files.deleteIfExists(draft);
        this.channel = FileChannel.open(draft, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        out.putInt(MAGIC).putInt(VERSION);
    }

    /** Writes the samples of the next series, which are in order. */
    void add(int id, SampleList samples) throws IOException {
        add(id, samples, new Bits());
    }

    /**
     * Writes the samples of the next series, followed by its chunks; writes nothing if there are
     * none.
     */
    void add(int id, SampleList samples, Bits chunks) throws IOException {
        region.clear();
        for (int from = 0; from < samples.size(); from += CHUNK_SAMPLES) {
            int to = Math.min(samples.size(), from + CHUNK_SAMPLES);
            Chunk.write(samples, from, to, region);
        }
        region.putBytes(chunks.array(), chunks.length());
        if (region.length() > 0) {
            add(id, region.array(), region.length());
        }
    }

    private void add(int id, byte[] chunks, int length) throws IOException {
        if (2 * series == directory.length) {
            directory = Arrays.copyOf(directory, 2 * directory.length);
        }
        directory[2 * series] = id;
        directory[2 * series + 1] = Math.toIntExact(length());
        series++;
        room(Integer.BYTES + length);
        out.putInt(Hashes.crc32c(chunks, 0, length)).put(chunks, 0, length);
    }

    /** The bytes of the regions so far. */
    long length() {
        return written + out.position();
    }

    /** Writes the footer, syncs the file and renames it. */
    void finish() throws IOException {
        int start = Math.toIntExact(length());
        ByteBuffer entries =
                ByteBuffer.allocate(series * ENTRY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < 2 * series; i++) {
            entries.putInt(directory[i]);
        }
        room(entries.capacity() + FOOTER_BYTES);
        out.put(entries.array()).putInt(series).putInt(start);
        out.putInt(Hashes.crc32c(entries.array(), 0, entries.capacity())).putInt(MAGIC);
        flush();
        channel.force(true);
        channel.close();
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        // The samples leave the log next: the name has to survive a power failure.
        RecordFile.forceName(file);
    }

    /** Deletes the draft of an unfinished block. */
    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(draft);
    }

    private void room(int bytes) throws IOException {
        if (out.remaining() < bytes) {
            flush();
        }
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    private void flush() throws IOException {
        out.flip();
        while (out.hasRemaining()) {
            written += channel.write(out);
        }
        out.clear();
    }
}
