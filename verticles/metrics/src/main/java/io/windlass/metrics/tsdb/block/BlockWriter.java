package io.windlass.metrics.tsdb.block;

import io.windlass.base.wire.Hashes;
import io.windlass.metrics.tsdb.chunk.Bits;
import io.windlass.metrics.tsdb.chunk.Chunk;
import io.windlass.metrics.tsdb.chunk.SampleList;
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
import java.util.zip.CRC32C;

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
public final class BlockWriter implements Closeable {
    static final int MAGIC = 0x42534C57;
    static final int VERSION = 1;
    static final int ENTRY_BYTES = 8;
    static final int FOOTER_BYTES = 16;

    /** Longer chunks take less space, shorter ones are read faster for a short time. */
    private static final int CHUNK_SAMPLES = 480;

    /** The most samples of a series that are sorted in memory; readers sort longer series. */
    public static final int ORDERED_MAX = 100_000;

    private static final int BUFFER_BYTES = 1 << 18;

    private final Path file;
    private final Path draft;
    private final FileChannel channel;
    private final Bits chunk = new Bits();
    private final CRC32C checksum = new CRC32C();
    private ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private int[] directory = new int[1 << 10];
    private int series;
    private long written;

    public BlockWriter(Path file) throws IOException {
        this.file = file;
        this.draft = file.resolveSibling(file.getFileName() + ".draft");
        Files.deleteIfExists(draft);
        this.channel = FileChannel.open(draft, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        out.putInt(MAGIC).putInt(VERSION);
    }

    /** Appends sorted samples to the current series, or to the next one. */
    public void add(int id, SampleList samples) throws IOException {
        if (samples.size() > 0 && (series == 0 || directory[2 * series - 2] != id)) {
            beginRegion(id);
        }
        for (int from = 0; from < samples.size(); from += CHUNK_SAMPLES) {
            chunk.clear();
            Chunk.write(samples, from, Math.min(samples.size(), from + CHUNK_SAMPLES), chunk);
            room(chunk.length());
            out.put(chunk.array(), 0, chunk.length());
            checksum.update(chunk.array(), 0, chunk.length());
        }
    }

    private void beginRegion(int id) throws IOException {
        endRegion();
        if (2 * series == directory.length) {
            directory = Arrays.copyOf(directory, 2 * directory.length);
        }
        directory[2 * series] = id;
        directory[2 * series + 1] = Math.toIntExact(length());
        series++;
        room(Integer.BYTES);
        out.putInt(0);
    }

    /** Puts the checksum in front of the current region, which may be in the file already. */
    private void endRegion() throws IOException {
        if (series == 0) {
            return;
        }
        long start = directory[2 * series - 1];
        if (start >= written) {
            out.putInt((int) (start - written), (int) checksum.getValue());
        } else {
            ByteBuffer sum = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            sum.putInt(0, (int) checksum.getValue());
            while (sum.hasRemaining()) {
                channel.write(sum, start + sum.position());
            }
        }
        checksum.reset();
    }

    public boolean isEmpty() {
        return series == 0;
    }

    /** The bytes of the regions so far. */
    public long length() {
        return written + out.position();
    }

    /** Writes the footer, syncs the file and renames it. */
    public void finish() throws IOException {
        endRegion();
        int start = Math.toIntExact(length());
        ByteBuffer entries = ByteBuffer.allocate(series * ENTRY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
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
