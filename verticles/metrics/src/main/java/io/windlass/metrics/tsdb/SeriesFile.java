package io.windlass.metrics.tsdb;

import io.windlass.metrics.tsdb.block.RecordFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of all series, in the order of their ids: a record for each, with its id (u32) and its
 * {@link SeriesKey}. Guarded by the lock of the store.
 */
final class SeriesFile implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SeriesFile.class);
    private static final int WAITING_BYTES = 1 << 17;

    private final Path file;
    private volatile RecordFile records;
    private int size;

    private SeriesFile(Path file) {
        this.file = file;
    }

    /** A series as the file has it, at the offset {@code place}. */
    record Entry(int id, SeriesKey key, long place) {
        static Entry of(ByteBuffer record, long place) {
            int id = record.getInt();
            return new Entry(id, new SeriesKey(rest(record), 0, record.limit() - Integer.BYTES), place);
        }
    }

    static byte[] rest(ByteBuffer record) {
        byte[] bytes = new byte[record.remaining()];
        record.get(bytes);
        return bytes;
    }

    /** Opens the file and passes its series to {@code reader}. */
    static SeriesFile open(Path file, Consumer<Entry> reader) throws IOException {
        SeriesFile series = new SeriesFile(file);
        series.records = RecordFile.open(file, (record, place) -> {
            series.size++;
            reader.accept(Entry.of(record, place));
        });
        return series;
    }

    /** The number of records. */
    int size() {
        return size;
    }

    /** Buffers a series, and returns its offset. */
    long add(int id, SeriesKey key) {
        byte[] record = encode(id, key);
        size++;
        return records.add(record, record.length);
    }

    private static byte[] encode(int id, SeriesKey key) {
        return ByteBuffer.allocate(Integer.BYTES + key.length())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(id)
                .put(key.toBytes())
                .array();
    }

    /** Restores the damaged records of the series in memory, and returns the ids of all sound records. */
    BitSet mend(Iterable<StoredSeries> known) throws IOException {
        records.write();
        for (StoredSeries series : known) {
            if (records.readAt(series.place).isEmpty()) {
                records.rewrite(series.place, encode(series.id, series.key));
            }
        }
        BitSet sound = new BitSet();
        RecordFile.read(file, (record, place) -> sound.set(record.getInt()));
        return sound;
    }

    /** The written series at an offset; empty if its record is damaged. */
    Optional<Entry> read(long place) throws IOException {
        return entry(records.readAt(place), place);
    }

    /**
     * Opens the file for {@link #read(FileChannel, long)}; its offsets outlast a {@link #retain}.
     */
    FileChannel snapshot() throws IOException {
        return FileChannel.open(file);
    }

    /** Reads a series of a snapshot. Needs no lock. */
    Optional<Entry> read(FileChannel snapshot, long place) throws IOException {
        return entry(RecordFile.readAt(snapshot, place), place);
    }

    private Optional<Entry> entry(Optional<ByteBuffer> record, long place) {
        if (record.isEmpty()) {
            LOG.error("{} is damaged: the series at byte {} is left out", file, place);
        }
        return record.map(bytes -> Entry.of(bytes, place));
    }

    int waiting() {
        return records.waiting();
    }

    void write() throws IOException {
        records.write();
    }

    void force() throws IOException {
        records.force();
    }

    /**
     * Writes the file anew with only the series of {@code ids}.
     *
     * @param onMoved gets the new offset for each old one, as soon as the new file is in use
     */
    void retain(BitSet ids, Consumer<LongUnaryOperator> onMoved) throws IOException {
        records.write();
        Copy copy = new Copy(ids);
        RecordFile old = records;
        records = RecordFile.replace(
                file, next -> RecordFile.read(file, (record, place) -> copy.add(record, place, next)));
        size = copy.count;
        onMoved.accept(copy::moved);
        old.close();
        RecordFile.forceName(file);
    }

    /** Copies records, and remembers how far each run of them has moved. */
    private static final class Copy {
        private final BitSet ids;
        private long[] starts = new long[1];
        private long[] shifts = new long[1];
        private int runs = 1;
        private int count;

        Copy(BitSet ids) {
            this.ids = ids;
        }

        void add(ByteBuffer record, long place, RecordFile into) throws IOException {
            if (!ids.get(record.getInt(0))) {
                return;
            }
            count++;
            long shift = place - into.add(rest(record), record.limit());
            if (shift != shifts[runs - 1]) {
                if (runs == starts.length) {
                    starts = Arrays.copyOf(starts, 2 * runs);
                    shifts = Arrays.copyOf(shifts, 2 * runs);
                }
                starts[runs] = place;
                shifts[runs++] = shift;
            }
            if (into.waiting() > WAITING_BYTES) {
                into.write();
            }
        }

        long moved(long place) {
            int found = Arrays.binarySearch(starts, 0, runs, place);
            return place - shifts[found >= 0 ? found : -found - 2];
        }
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
