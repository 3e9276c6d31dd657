package io.windlass.edge.locations;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.scrub.RecordScan;
import io.windlass.kernel.spi.locations.Trails;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The file with one day's steps (location samples). Little-endian.
 *
 * <pre>
 *   header   "WLTR" u32 | version u32
 *   record   crc32c of the rest u32 | count u32 | thing u128 | offset of the thing's record before
 *            it u64, 0 for none | steps
 *   step     time u64, 0 if it was deleted | place u64 | accuracy u16
 * </pre>
 *
 * <p>Used by one thread at a time.
 */
final class DayFile implements Closeable {
    /** The offset that means "no record". */
    static final long NONE = 0;

    private static final int MAGIC = 0x52544C57;
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 8;
    private static final int CRC_BYTES = 4;
    private static final int HEAD_BYTES = 32;
    private static final int STEP_BYTES = 18;

    /** Bounds the memory of a scan when the count of a record is damaged. */
    private static final int STEPS_MAX = 1 << 20;

    static final RecordScan.Layout LAYOUT =
            new RecordScan.Layout(HEADER_BYTES, HEAD_BYTES, CRC_BYTES, STEP_BYTES, STEPS_MAX, 0, CRC_BYTES);

    private final FileChannel channel;
    private long end;

    private DayFile(FileChannel channel) {
        this.channel = channel;
    }

    /** A record: its subject, the offset of the subject's previous record, and its steps. */
    record Entry(Id128 thing, long previous, Source steps) {}

    /** Opens or creates a file for reading and writing. */
    static DayFile open(Path file) throws IOException {
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        DayFile day = new DayFile(channel);
        day.end = channel.size();
        if (day.end < HEADER_BYTES) {
            day.end = 0;
            day.append(header());
        }
        return day;
    }

    static Sink header() {
        return new Sink(HEADER_BYTES).u32(MAGIC).u32(VERSION);
    }

    static Entry decode(ByteBuffer record) {
        byte[] bytes = new byte[record.limit() - CRC_BYTES - Integer.BYTES];
        record.get(CRC_BYTES + Integer.BYTES, bytes);
        Source source = new Source(bytes);
        return new Entry(source.u128(), source.u64(), source);
    }

    private static boolean hasValidChecksum(byte[] record) {
        int crc = Hashes.crc32c(record, CRC_BYTES, record.length - CRC_BYTES);
        return new Source(record).u32() == crc;
    }

    /** Appends a record with the steps of {@code thing} and returns its offset. */
    long add(Id128 thing, long previous, List<Trails.Location> steps) throws IOException {
        Sink sink = new Sink(HEAD_BYTES + steps.size() * STEP_BYTES);
        sink.u32(0).u32(steps.size()).u128(thing).u64(previous);
        for (Trails.Location step : steps) {
            sink.u64(step.timeNanos()).u64(step.place()).u16(step.accuracyMetres());
        }
        return append(withChecksum(sink));
    }

    /** Reads a subject's steps, following its records backwards from the offset {@code last}. */
    void read(long last, Consumer<Trails.Location> reader) throws IOException {
        for (long at = last; at != NONE; ) {
            Entry entry = entry(at);
            while (entry.steps().remaining() > 0) {
                Trails.Location step = step(entry.steps());
                if (step.timeNanos() != 0) {
                    reader.accept(step);
                }
            }
            at = entry.previous();
        }
    }

    /**
     * Reads the steps of all subjects in arrival order.
     *
     * @param from a record offset, or {@link #NONE} for the first record
     * @param countMax the approximate limit of records plus steps
     * @return the offset of the next record, or {@link #NONE} at the end
     */
    long follow(long from, int countMax, BiConsumer<Id128, Trails.Location> reader) throws IOException {
        long at = Math.max(from, HEADER_BYTES);
        for (int count = 0; count < countMax && at < end; count++) {
            Entry entry = entry(at);
            at += HEAD_BYTES + entry.steps().remaining();
            for (; entry.steps().remaining() > 0; count++) {
                Trails.Location step = step(entry.steps());
                if (step.timeNanos() != 0) {
                    reader.accept(entry.thing(), step);
                }
            }
        }
        return at < end ? at : NONE;
    }

    /**
     * Zeroes a subject's steps up to {@code untilNanos}, starting at its record at {@code last}.
     */
    void erase(long last, long untilNanos) throws IOException {
        for (long at = last; at != NONE; ) {
            Entry entry = entry(at);
            int count = entry.steps().remaining() / STEP_BYTES;
            Sink sink = new Sink(HEAD_BYTES + count * STEP_BYTES);
            sink.u32(0).u32(count).u128(entry.thing()).u64(entry.previous());
            for (int i = 0; i < count; i++) {
                Trails.Location step = step(entry.steps());
                boolean isErased = step.timeNanos() <= untilNanos;
                sink.u64(isErased ? 0 : step.timeNanos());
                sink.u64(isErased ? 0 : step.place()).u16(step.accuracyMetres());
            }
            write(at, withChecksum(sink));
            at = entry.previous();
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    static Trails.Location step(Source source) {
        return new Trails.Location(source.u64(), source.u64(), source.u16());
    }

    private Entry entry(long at) throws IOException {
        Source head = new Source(read(at, HEAD_BYTES));
        head.position(CRC_BYTES);
        int count = head.u32();
        if (count < 0 || count > (end - at - HEAD_BYTES) / STEP_BYTES) {
            throw new IOException("a record at " + at + " has " + count + " steps");
        }
        byte[] all = read(at, HEAD_BYTES + count * STEP_BYTES);
        if (!hasValidChecksum(all)) {
            throw new IOException("the record at " + at + " is damaged");
        }
        return decode(ByteBuffer.wrap(all));
    }

    private static Sink withChecksum(Sink sink) {
        sink.u32At(0, Hashes.crc32c(sink.array(), CRC_BYTES, sink.length() - CRC_BYTES));
        return sink;
    }

    private long append(Sink sink) throws IOException {
        long at = end;
        write(at, sink);
        end += sink.length();
        return at;
    }

    private void write(long at, Sink sink) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(sink.array(), 0, sink.length());
        for (long to = at; bytes.hasRemaining(); ) {
            to += channel.write(bytes, to);
        }
    }

    private byte[] read(long at, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, at + bytes.position()) < 0) {
                throw new IOException("the file ends within the record at " + at);
            }
        }
        return bytes.array();
    }

    void truncate(long bytes) throws IOException {
        channel.truncate(bytes);
        end = bytes;
    }

    void sync() throws IOException {
        channel.force(false);
    }
}
