package io.windlass.metrics.tsdb.block;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.windlass.base.wire.Hashes;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.disk.LossMarks;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileCheck;
import io.windlass.kernel.scrub.RecordScan;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;

/**
 * A file that records are appended to. Little-endian.
 *
 * <pre>
 *   record   length u32 | crc32c u32 | bytes
 * </pre>
 *
 * <p>Records wait in memory until {@link #write}, and stay there if the disk does not take them. A
 * reader marks the loss of damaged bytes, and goes on at the next whole record. Not thread-safe, but for {@link
 * #force}.
 */
public final class RecordFile implements Closeable {

    private static final int HEAD = 8;
    private static final int WAITING_BYTES = 1 << 12;
    private static final int SHORT_BYTES = 512;

    public static final int RECORD_BYTES_MAX = 1 << 17;
    private static final RecordScan.Layout LAYOUT =
            new RecordScan.Layout(0, HEAD, 0, 1, RECORD_BYTES_MAX, Integer.BYTES, HEAD);

    private final FileChannel channel;
    private ByteBuffer waiting = buffer(WAITING_BYTES);
    private volatile long end;
    private long forced;

    private RecordFile(FileChannel channel) {
        this.channel = channel;
    }

    /** Receives the records of a file. */
    public interface Reader {
        /** Receives the record that begins at the offset {@code place}. */
        void record(ByteBuffer record, long place) throws IOException;
    }

    /** Adds the records of a new file. */
    public interface Content {
        void addTo(RecordFile file) throws IOException;
    }

    /** Opens or creates a file, passes its records to {@code reader}, and cuts off a torn tail. */
    public static RecordFile open(Path file, Reader reader) throws IOException {
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        RecordFile records = new RecordFile(channel);
        try {
            records.end = read(file, reader);
            channel.truncate(records.end);
            return records;
        } catch (IOException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    /** Passes each whole record to {@code reader}; returns the offset after the last one. */
    public static long read(Path file, Reader reader) throws IOException {
        RecordScan scan = new RecordScan(FileView.open(file), LAYOUT)
                .readAll((record, at) ->
                        reader.record(record.position(HEAD).slice().order(LITTLE_ENDIAN), at));
        if (scan.isDamaged()) {
            LossMarks.add(file);
        }
        return scan.end();
    }

    public static FileCheck check(ReadableDisk disk, String path) throws IOException {
        return RecordScan.check(disk, path, LAYOUT, (record, at) -> {});
    }

    /** Writes a record again at its offset. */
    public void rewrite(long place, byte[] record) throws IOException {
        ByteBuffer out = buffer(HEAD + record.length)
                .putInt(record.length)
                .putInt(Hashes.crc32c(record, 0, record.length))
                .put(record)
                .flip();
        while (out.hasRemaining()) {
            channel.write(out, place + out.position());
        }
    }

    private static Optional<byte[]> next(InputStream in) throws IOException {
        ByteBuffer head = ByteBuffer.wrap(in.readNBytes(HEAD)).order(LITTLE_ENDIAN);
        int length = head.getInt();
        if (length <= 0 || length > RECORD_BYTES_MAX) {
            return Optional.empty();
        }
        byte[] record = in.readNBytes(length);
        boolean isWhole = record.length == length && Hashes.crc32c(record, 0, length) == head.getInt();
        return isWhole ? Optional.of(record) : Optional.empty();
    }

    /** The written record at the offset {@code place}; empty if it is damaged. */
    public Optional<ByteBuffer> readAt(long place) throws IOException {
        return readAt(channel, place);
    }

    /** The record at the offset {@code place} of a file; empty if it is damaged. */
    public static Optional<ByteBuffer> readAt(FileChannel file, long place) throws IOException {
        return next(new BufferedInputStream(Channels.newInputStream(file.position(place)), SHORT_BYTES))
                .map(record -> ByteBuffer.wrap(record).order(LITTLE_ENDIAN));
    }

    /** Replaces a file atomically and returns it open. The caller syncs the directory. */
    public static RecordFile replace(Path file, Content content) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        Files.deleteIfExists(draft);
        RecordFile records = open(draft, (record, place) -> {});
        try {
            content.addTo(records);
            records.write();
            records.force();
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            return records;
        } catch (IOException failure) {
            records.channel.close();
            Files.deleteIfExists(draft);
            throw failure;
        }
    }

    /** Makes the name of {@code file} survive a power failure. */
    public static void forceName(Path file) throws IOException {
        try (FileChannel directory = FileChannel.open(file.toAbsolutePath().getParent())) {
            directory.force(true);
        }
    }

    /** The number of buffered bytes. */
    public int waiting() {
        return waiting.position();
    }

    /** The bytes that the file has. */
    public long length() {
        return end;
    }

    /** Buffers a record, and returns its offset in the file. */
    public long add(byte[] record, int length) {
        long place = end + waiting.position();
        if (waiting.remaining() < HEAD + length) {
            int size = Math.max(2 * waiting.capacity(), waiting.position() + HEAD + length);
            waiting = ByteBuffer.wrap(Arrays.copyOf(waiting.array(), size), waiting.position(), 0);
            waiting.limit(size).order(LITTLE_ENDIAN);
        }
        waiting.putInt(length).putInt(Hashes.crc32c(record, 0, length)).put(record, 0, length);
        return place;
    }

    /** Writes the buffered records. */
    public void write() throws IOException {
        ByteBuffer out = waiting.duplicate().flip();
        long at = end;
        while (out.hasRemaining()) {
            at += channel.write(out, at);
        }
        end = at;
        waiting = waiting.capacity() > WAITING_BYTES ? buffer(WAITING_BYTES) : waiting.clear();
    }

    /** Syncs the written records to the disk. Any thread. */
    public synchronized void force() throws IOException {
        long written = end;
        if (written > forced) {
            channel.force(false);
            forced = written;
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            write();
            force();
        }
    }

    private static ByteBuffer buffer(int capacity) {
        return ByteBuffer.allocate(capacity).order(LITTLE_ENDIAN);
    }
}
